package dev.panopticon.samples.cli;

import static org.objectweb.asm.Opcodes.ACC_FINAL;
import static org.objectweb.asm.Opcodes.ACC_PRIVATE;
import static org.objectweb.asm.Opcodes.ACC_PUBLIC;
import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ACC_SYNTHETIC;

import java.util.ArrayList;
import java.util.List;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.commons.Method;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;

/** Writes the class that {@code LambdaMetafactory} would generate for one lambda at run time. */
final class LambdaClass {
  /** The static method that replaces the call site. It takes the captured values. */
  static final String FACTORY = "of";

  private static final String INSTANCE = "INSTANCE";
  private static final Type OBJECT = Type.getType(Object.class);

  private final ClassWriter out = new ClassWriter(ClassWriter.COMPUTE_MAXS);
  private final Type self;
  private final InvokeDynamicInsnNode site;
  private final Type[] captured;

  private LambdaClass(String name, InvokeDynamicInsnNode site) {
    this.self = Type.getObjectType(name);
    this.site = site;
    this.captured = Type.getArgumentTypes(site.desc);
  }

  /** Returns the class file. It joins a nest, so that it may call the lambda's private method. */
  static byte[] of(String name, String nestHost, int version, InvokeDynamicInsnNode site) {
    LambdaClass lambda = new LambdaClass(name, site);
    String[] implemented = {Type.getReturnType(site.desc).getInternalName()};
    lambda.out.visit(
        version, ACC_FINAL | ACC_SYNTHETIC, name, null, OBJECT.getInternalName(), implemented);
    lambda.out.visitNestHost(nestHost);
    lambda.writeConstructor();
    lambda.writeFactory();
    lambda.writeMethod();
    return lambda.out.toByteArray();
  }

  private void writeConstructor() {
    GeneratorAdapter code = method(ACC_PRIVATE, constructor());
    code.loadThis();
    code.invokeConstructor(OBJECT, Method.getMethod("void <init>()"));
    for (int i = 0; i < captured.length; i++) {
      out.visitField(ACC_PRIVATE | ACC_FINAL, field(i), captured[i].getDescriptor(), null, null);
      code.loadThis();
      code.loadArg(i);
      code.putField(self, field(i), captured[i]);
    }
    end(code);
  }

  /** A lambda that captures nothing has only one instance, as it has in the JDK. */
  private void writeFactory() {
    GeneratorAdapter factory = method(ACC_STATIC, new Method(FACTORY, site.desc));
    if (captured.length == 0) {
      out.visitField(
          ACC_PRIVATE | ACC_STATIC | ACC_FINAL, INSTANCE, self.getDescriptor(), null, null);
      GeneratorAdapter initializer = method(ACC_STATIC, Method.getMethod("void <clinit>()"));
      create(initializer);
      initializer.putStatic(self, INSTANCE, self);
      end(initializer);
      factory.getStatic(self, INSTANCE, self);
    } else {
      create(factory);
    }
    end(factory);
  }

  private void create(GeneratorAdapter code) {
    code.newInstance(self);
    code.dup();
    code.loadArgs();
    code.invokeConstructor(self, constructor());
  }

  private void writeMethod() {
    Type erased = (Type) site.bsmArgs[0];
    Handle target = (Handle) site.bsmArgs[1];
    Type declared = (Type) site.bsmArgs[2];
    Type owner = Type.getObjectType(target.getOwner());
    boolean isConstructor = target.getTag() == Opcodes.H_NEWINVOKESPECIAL;
    List<Type> parameters = new ArrayList<>(List.of(Type.getArgumentTypes(target.getDesc())));
    GeneratorAdapter code = method(ACC_PUBLIC, new Method(site.name, erased.getDescriptor()));
    if (isConstructor) {
      code.newInstance(owner);
      code.dup();
    } else if (target.getTag() != Opcodes.H_INVOKESTATIC) {
      parameters.add(0, owner);
    }

    for (int i = 0; i < captured.length; i++) {
      code.loadThis();
      code.getField(self, field(i), captured[i]);
    }
    for (int i = 0; i < erased.getArgumentTypes().length; i++) {
      code.loadArg(i);
      Type argument = declared.getArgumentTypes()[i];
      Type parameter = parameters.get(captured.length + i);
      convert(code, erased.getArgumentTypes()[i], argument);
      if (isPrimitive(argument) || isPrimitive(parameter)) {
        convert(code, argument, parameter);
      }
    }
    code.visitMethodInsn(
        opcode(target),
        target.getOwner(),
        target.getName(),
        target.getDesc(),
        target.isInterface());

    // A result that is not needed stays on the stack, which is allowed.
    if (!erased.getReturnType().equals(Type.VOID_TYPE)) {
      Type result = isConstructor ? owner : Type.getReturnType(target.getDesc());
      convert(code, result, erased.getReturnType());
    }
    end(code);
  }

  private static int opcode(Handle target) {
    return switch (target.getTag()) {
      case Opcodes.H_INVOKESTATIC -> Opcodes.INVOKESTATIC;
      case Opcodes.H_NEWINVOKESPECIAL -> Opcodes.INVOKESPECIAL;
      default -> target.isInterface() ? Opcodes.INVOKEINTERFACE : Opcodes.INVOKEVIRTUAL;
    };
  }

  private static void convert(GeneratorAdapter code, Type from, Type to) {
    if (from.equals(to)) {
      return;
    }
    if (isPrimitive(from) && isPrimitive(to)) {
      code.cast(from, to);
    } else if (isPrimitive(from)) {
      code.valueOf(from);
    } else if (!isPrimitive(to)) {
      code.checkCast(to);
    } else if (from.equals(Type.getType(Character.class))) {
      code.unbox(Type.CHAR_TYPE);
      code.cast(Type.CHAR_TYPE, to);
    } else {
      code.unbox(to);
    }
  }

  private static boolean isPrimitive(Type type) {
    return type.getSort() < Type.ARRAY;
  }

  private Method constructor() {
    return new Method("<init>", Type.VOID_TYPE, captured);
  }

  private static String field(int index) {
    return "captured" + index;
  }

  private GeneratorAdapter method(int access, Method signature) {
    return new GeneratorAdapter(access, signature, null, null, out);
  }

  private static void end(GeneratorAdapter code) {
    code.returnValue();
    code.endMethod();
  }
}
