package dev.panopticon.samples.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class LambdaCompilerTest {
  /** The JVM's own lambdas are the oracle. */
  @Test
  void compile_lambdasOfEveryKind_giveTheSameResultsWithoutTheFactory() throws Exception {
    List<byte[]> files = new ArrayList<>();
    for (Class<?> member : Lambdas.class.getNestMembers()) {
      files.add(classFile(member));
    }

    Map<String, byte[]> compiled = LambdaCompiler.compile(files);

    Object rewritten =
        loader(compiled).loadClass(Lambdas.class.getName()).getConstructor().newInstance();
    assertThat(rewritten.getClass()).isNotEqualTo(Lambdas.class);
    assertThat(((Supplier<?>) rewritten).get()).isEqualTo(new Lambdas().get());
    assertThat(files).anyMatch(LambdaCompilerTest::usesFactory);
    assertThat(compiled.values()).noneMatch(LambdaCompilerTest::usesFactory);
  }

  private static boolean usesFactory(byte[] classFile) {
    return new String(classFile, ISO_8859_1).contains("LambdaMetafactory");
  }

  private static byte[] classFile(Class<?> type) throws IOException {
    try (InputStream in =
        type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
      return in.readAllBytes();
    }
  }

  private static ClassLoader loader(Map<String, byte[]> classes) {
    return new ClassLoader(ClassLoader.getPlatformClassLoader()) {
      @Override
      protected Class<?> findClass(String name) throws ClassNotFoundException {
        byte[] file = classes.get(name.replace('.', '/'));
        return file == null ? super.findClass(name) : defineClass(name, file, 0, file.length);
      }
    };
  }
}
