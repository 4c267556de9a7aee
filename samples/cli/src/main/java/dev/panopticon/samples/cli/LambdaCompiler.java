package dev.panopticon.samples.cli;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.jar.JarFile;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * A step of the build that turns the lambdas in the command's jar into ordinary classes.
 *
 * <p>The JVM links each lambda when it is first used, which takes a large part of a short run, even
 * with a class-data archive. Loading a class is much cheaper. The published libraries are not
 * changed.
 */
final class LambdaCompiler {
  private LambdaCompiler() {}

  /** Rewrites Panopticon's classes in the jar that is the only argument. */
  public static void main(String... args) throws IOException {
    Path jar = Path.of(args[0]);
    Path rewritten = Path.of(args[0] + ".new");
    try (ZipFile in = new ZipFile(jar.toFile());
        ZipOutputStream out =
            new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(rewritten)))) {
      Map<String, byte[]> files = new LinkedHashMap<>();
      List<byte[]> classes = new ArrayList<>();
      for (ZipEntry entry : in.stream().toList()) {
        byte[] content = in.getInputStream(entry).readAllBytes();
        files.put(entry.getName(), content);
        if (entry.getName().startsWith("dev/panopticon/") && entry.getName().endsWith(".class")) {
          classes.add(content);
        }
      }
      compile(classes).forEach((name, content) -> files.put(name + ".class", content));
      // All entries keep the fixed time of the build, so that the jar is reproducible.
      LocalDateTime time = in.getEntry(JarFile.MANIFEST_NAME).getTimeLocal();
      for (Map.Entry<String, byte[]> file : files.entrySet()) {
        ZipEntry entry = new ZipEntry(file.getKey());
        entry.setTimeLocal(time);
        out.putNextEntry(entry);
        out.write(file.getValue());
      }
    }
    Files.move(rewritten, jar, StandardCopyOption.REPLACE_EXISTING);
  }

  /**
   * Returns the classes and those of their lambdas, by their internal names.
   *
   * @param classFiles top-level classes with all their nested ones
   */
  static Map<String, byte[]> compile(Collection<byte[]> classFiles) {
    Map<String, ClassNode> classes = new TreeMap<>();
    for (byte[] file : classFiles) {
      ClassNode node = new ClassNode();
      new ClassReader(file).accept(node, 0);
      classes.put(node.name, node);
    }
    Map<String, byte[]> compiled = new TreeMap<>();
    for (ClassNode node : classes.values()) {
      String host = Objects.requireNonNullElse(node.nestHostClass, node.name);
      replaceLambdas(node, Objects.requireNonNull(classes.get(host)), compiled);
    }
    for (ClassNode node : classes.values()) {
      ClassWriter out = new ClassWriter(0);
      node.accept(out);
      compiled.put(node.name, out.toByteArray());
    }
    return compiled;
  }

  /** Serializable lambdas have another bootstrap method, and stay as they are. */
  private static void replaceLambdas(ClassNode node, ClassNode host, Map<String, byte[]> added) {
    int count = 0;
    for (MethodNode method : node.methods) {
      for (AbstractInsnNode instruction : method.instructions.toArray()) {
        if (instruction instanceof InvokeDynamicInsnNode site
            && site.bsm.getOwner().equals("java/lang/invoke/LambdaMetafactory")
            && site.bsm.getName().equals("metafactory")) {
          String name = node.name + "$$Lambda" + count++;
          added.put(name, LambdaClass.of(name, host.name, node.version, site));
          host.visitNestMember(name);
          method.instructions.set(
              site, new MethodInsnNode(Opcodes.INVOKESTATIC, name, LambdaClass.FACTORY, site.desc));
        }
      }
    }
  }
}
