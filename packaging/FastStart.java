import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * A build step that does work in the shaded jar which every start would otherwise repeat. Decision 0005 in docs/decisions has
 * the reasons.
 *
 * <ul>
 *   <li>Lambdas become ordinary classes, named {@code Host$$Lambda1} and so on.
 *   <li>Java 5 classes get stack map frames. The class data archive leaves out classes without them.
 *   <li>{@code reference.conf} loses its comments, which are most of the file.
 * </ul>
 *
 * <p>Argument: the jar, which is changed in place. The jar's libraries must be on the class path.
 */
final class FastStart implements Opcodes {
    private static final List<String> WITH_LAMBDAS = List.of("/akka", "/scala", "/io/ottla");
    private static final List<String> WITHOUT_FRAMES = List.of("/picocli");
    private static final String METAFACTORY = "java/lang/invoke/LambdaMetafactory";

    private FastStart() {}

    public static void main(String[] arguments) throws IOException {
        try (FileSystem jar = FileSystems.newFileSystem(Path.of(arguments[0]))) {
            // Only the rewriting is parallel. The order of the writes is the order of the jar's entries.
            classesIn(jar, WITH_LAMBDAS).parallelStream().map(FastStart::withoutLambdas).forEachOrdered(Rewritten::save);
            for (Path file : classesIn(jar, WITHOUT_FRAMES)) {
                write(file, withFrames(Files.readAllBytes(file)), Files.getLastModifiedTime(file));
            }
            removeComments(jar.getPath("/reference.conf"));
        }
    }

    private static void removeComments(Path file) throws IOException {
        String original = Files.readString(file);
        String bare = original.lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .collect(Collectors.joining("\n", "", "\n"));
        if (!ConfigFactory.parseString(bare).equals(ConfigFactory.parseString(original))) {
            throw new IllegalStateException("removing comments would change a value of " + file + "; look for multi-line strings");
        }
        write(file, bare.getBytes(StandardCharsets.UTF_8), Files.getLastModifiedTime(file));
    }

    private static List<Path> classesIn(FileSystem jar, List<String> folders) throws IOException {
        List<Path> classes = new ArrayList<>();
        for (String folder : folders) {
            if (Files.exists(jar.getPath(folder))) {
                try (Stream<Path> files = Files.walk(jar.getPath(folder))) {
                    files.filter(file -> file.toString().endsWith(".class")).sorted().forEach(classes::add);
                }
            }
        }
        return classes;
    }

    /** Keeps the time of the build out of the jar. */
    private static void write(Path file, byte[] content, FileTime time) throws IOException {
        Files.write(file, content);
        Files.getFileAttributeView(file, BasicFileAttributeView.class).setTimes(time, time, time);
    }

    private static byte[] withFrames(byte[] original) {
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_FRAMES);
        ClassVisitor upgrade = new ClassVisitor(ASM9, writer) {
            @Override
            public void visit(int version, int access, String name, String signature, String parent, String[] types) {
                super.visit(Math.max(version, V1_7), access, name, signature, parent, types);
            }
        };
        new ClassReader(original).accept(upgrade, 0);
        return writer.toByteArray();
    }

    private static Rewritten withoutLambdas(Path file) {
        try {
            byte[] original = Files.readAllBytes(file);
            Map<Path, byte[]> classes = new LinkedHashMap<>();
            if (new String(original, StandardCharsets.ISO_8859_1).contains(METAFACTORY)) {
                ClassReader reader = new ClassReader(original);
                ClassWriter writer = new ClassWriter(reader, 0);
                Host host = new Host(writer);
                reader.accept(host, 0);
                if (!host.lambdas.isEmpty()) {
                    classes.put(file, writer.toByteArray());
                }
                host.lambdas.forEach((lambda, name) ->
                        classes.put(file.resolve("/" + name + ".class"), new LambdaClass(name, lambda).toBytes(host)));
            }
            return new Rewritten(classes, Files.getLastModifiedTime(file));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** A class and the classes of its lambdas; nothing if it stays as it is. */
    private record Rewritten(Map<Path, byte[]> classes, FileTime time) {
        void save() {
            try {
                for (Map.Entry<Path, byte[]> one : classes.entrySet()) {
                    write(one.getKey(), one.getValue(), time);
                }
            } catch (IOException unwritable) {
                throw new UncheckedIOException(unwritable);
            }
        }
    }

    /**
     * The arguments of one call of {@link java.lang.invoke.LambdaMetafactory}.
     *
     * @param factory takes the captured values and returns the interface
     * @param forms the signatures under which the interface's method is called
     * @param checked the signature that arguments are checked against
     */
    private record Lambda(String method, Type factory, List<Type> forms, Handle body, Type checked, boolean serializable) {
        private static final int SERIALIZABLE = 1;
        private static final int MARKERS = 2;
        private static final int BRIDGES = 4;

        /** Empty for a call that stays as it is. */
        static Optional<Lambda> of(String host, String method, String factory, Handle bootstrap, Object[] arguments) {
            if (!bootstrap.getOwner().equals(METAFACTORY)) {
                return Optional.empty();
            }
            int flags = arguments.length > 3 ? (Integer) arguments[3] : 0;
            Handle body = (Handle) arguments[1];
            if ((flags & MARKERS) != 0 || !body.getOwner().equals(host) || body.getTag() == H_NEWINVOKESPECIAL) {
                return Optional.empty();
            }
            Stream<Object> bridges = (flags & BRIDGES) == 0 ? Stream.empty() : Arrays.stream(arguments).skip(5);
            List<Type> forms = Stream.concat(Stream.of(arguments[0]), bridges).map(Type.class::cast).distinct().toList();
            boolean serializable = (flags & SERIALIZABLE) != 0;
            return Optional.of(new Lambda(method, Type.getType(factory), forms, body, (Type) arguments[2], serializable))
                    .filter(lambda -> forms.stream().allMatch(lambda::needsCastsOnly));
        }

        /** The body's signature as a static method: a receiver comes first. */
        Type staticBody() {
            String receiver = body.getTag() == H_INVOKESTATIC ? "" : "L" + body.getOwner() + ";";
            return Type.getType("(" + receiver + body.getDesc().substring(1));
        }

        /** Boxing and widening are left to the JVM. */
        private boolean needsCastsOnly(Type form) {
            Type[] given = Stream.of(factory, form).flatMap(type -> Stream.of(type.getArgumentTypes())).toArray(Type[]::new);
            Type[] taken = staticBody().getArgumentTypes();
            for (int i = 0; i < given.length; i++) {
                if (!isCastable(given[i], taken[i])) {
                    return false;
                }
            }
            Type result = form.getReturnType();
            return result.equals(Type.VOID_TYPE) || isCastable(staticBody().getReturnType(), result);
        }

        private static boolean isCastable(Type from, Type to) {
            return from.equals(to) || (from.getSort() >= Type.ARRAY && to.getSort() >= Type.ARRAY);
        }
    }

    /** Rewrites a class that declares lambdas. A body that its lambda's class may not call gets an accessor. */
    private static final class Host extends ClassVisitor {
        final Map<Lambda, String> lambdas = new LinkedHashMap<>();
        private final Map<String, Integer> methods = new LinkedHashMap<>();
        private final Map<Handle, String> accessors = new LinkedHashMap<>();
        String name;
        boolean isInterface;

        Host(ClassVisitor writer) {
            super(ASM9, writer);
        }

        @Override
        public void visit(int version, int access, String type, String signature, String parent, String[] types) {
            name = type;
            isInterface = (access & ACC_INTERFACE) != 0;
            super.visit(version, access, type, signature, parent, types);
        }

        @Override
        public MethodVisitor visitMethod(int access, String method, String type, String signature, String[] thrown) {
            methods.put(method + type, access);
            return new MethodVisitor(ASM9, super.visitMethod(access, method, type, signature, thrown)) {
                @Override
                public void visitInvokeDynamicInsn(String called, String factory, Handle bootstrap, Object... arguments) {
                    Optional<Lambda> lambda = Lambda.of(name, called, factory, bootstrap, arguments);
                    if (lambda.isEmpty()) {
                        super.visitInvokeDynamicInsn(called, factory, bootstrap, arguments);
                    } else {
                        lambdas.putIfAbsent(lambda.get(), name + "$$Lambda" + (lambdas.size() + 1));
                        super.visitMethodInsn(INVOKESTATIC, lambdas.get(lambda.get()), LambdaClass.FACTORY, factory, false);
                    }
                }
            };
        }

        @Override
        public void visitEnd() {
            for (Lambda lambda : lambdas.keySet()) {
                Handle body = lambda.body();
                int access = methods.getOrDefault(body.getName() + body.getDesc(), ACC_PRIVATE);
                if ((access & (ACC_STATIC | ACC_PRIVATE)) != ACC_STATIC && !accessors.containsKey(body)) {
                    accessors.put(body, "access$lambda$" + accessors.size());
                    writeAccessor(lambda);
                }
            }
            super.visitEnd();
        }

        /** The name of the static method that runs the body. */
        String entryOf(Lambda lambda) {
            return accessors.getOrDefault(lambda.body(), lambda.body().getName());
        }

        private void writeAccessor(Lambda lambda) {
            Handle body = lambda.body();
            Type type = lambda.staticBody();
            int access = ACC_STATIC | ACC_SYNTHETIC | (isInterface ? ACC_PUBLIC : 0);
            MethodVisitor code = super.visitMethod(access, entryOf(lambda), type.getDescriptor(), null, null);
            int slots = load(code, type.getArgumentTypes());
            int call = switch (body.getTag()) {
                case H_INVOKESTATIC -> INVOKESTATIC;
                case H_INVOKESPECIAL -> INVOKESPECIAL;
                case H_INVOKEINTERFACE -> INVOKEINTERFACE;
                default -> INVOKEVIRTUAL;
            };
            code.visitMethodInsn(call, name, body.getName(), body.getDesc(), body.isInterface());
            code.visitInsn(type.getReturnType().getOpcode(IRETURN));
            code.visitMaxs(Math.max(2, slots), slots);
        }
    }

    /** Writes the class of one lambda. Its fields are the captured values. */
    private static final class LambdaClass {
        static final String FACTORY = "create$lambda";
        private static final String OBJECT = "java/lang/Object";

        private final ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        private final String name;
        private final Lambda lambda;
        private final Type[] captured;
        private final String constructor;

        LambdaClass(String name, Lambda lambda) {
            this.name = name;
            this.lambda = lambda;
            this.captured = lambda.factory().getArgumentTypes();
            this.constructor = Type.getMethodDescriptor(Type.VOID_TYPE, captured);
        }

        byte[] toBytes(Host host) {
            String[] interfaces = Stream.concat(
                            Stream.of(lambda.factory().getReturnType().getInternalName()),
                            lambda.serializable() ? Stream.of("java/io/Serializable") : Stream.empty())
                    .toArray(String[]::new);
            writer.visit(V1_8, ACC_FINAL | ACC_SUPER | ACC_SYNTHETIC, name, null, OBJECT, interfaces);
            writeConstructor();
            writeFactory();
            lambda.forms().forEach(form -> writeMethod(form, host));
            return writer.toByteArray();
        }

        private void writeConstructor() {
            MethodVisitor code = writer.visitMethod(ACC_PRIVATE, "<init>", constructor, null, null);
            code.visitVarInsn(ALOAD, 0);
            code.visitMethodInsn(INVOKESPECIAL, OBJECT, "<init>", "()V", false);
            for (int i = 0, slot = 1; i < captured.length; slot += captured[i++].getSize()) {
                writer.visitField(ACC_PRIVATE | ACC_FINAL, "captured" + i, captured[i].getDescriptor(), null, null);
                code.visitVarInsn(ALOAD, 0);
                code.visitVarInsn(captured[i].getOpcode(ILOAD), slot);
                code.visitFieldInsn(PUTFIELD, name, "captured" + i, captured[i].getDescriptor());
            }
            end(code, RETURN);
        }

        /** As in the JVM, a lambda that captures nothing has one instance. */
        private void writeFactory() {
            MethodVisitor code = writer.visitMethod(ACC_STATIC, FACTORY, lambda.factory().getDescriptor(), null, null);
            if (captured.length > 0) {
                construct(code);
            } else {
                String type = "L" + name + ";";
                writer.visitField(ACC_PRIVATE | ACC_STATIC | ACC_FINAL, "INSTANCE", type, null, null);
                MethodVisitor initialiser = writer.visitMethod(ACC_STATIC, "<clinit>", "()V", null, null);
                construct(initialiser);
                initialiser.visitFieldInsn(PUTSTATIC, name, "INSTANCE", type);
                end(initialiser, RETURN);
                code.visitFieldInsn(GETSTATIC, name, "INSTANCE", type);
            }
            end(code, ARETURN);
        }

        private void construct(MethodVisitor code) {
            code.visitTypeInsn(NEW, name);
            code.visitInsn(DUP);
            load(code, captured);
            code.visitMethodInsn(INVOKESPECIAL, name, "<init>", constructor, false);
        }

        private void writeMethod(Type form, Host host) {
            MethodVisitor code = writer.visitMethod(ACC_PUBLIC, lambda.method(), form.getDescriptor(), null, null);
            for (int i = 0; i < captured.length; i++) {
                code.visitVarInsn(ALOAD, 0);
                code.visitFieldInsn(GETFIELD, name, "captured" + i, captured[i].getDescriptor());
            }
            Type body = lambda.staticBody();
            Type[] given = form.getArgumentTypes();
            Type[] checked = lambda.checked().getArgumentTypes();
            for (int i = 0, slot = 1; i < given.length; slot += given[i++].getSize()) {
                code.visitVarInsn(given[i].getOpcode(ILOAD), slot);
                cast(code, given[i], checked[i]);
                cast(code, checked[i], body.getArgumentTypes()[captured.length + i]);
            }
            code.visitMethodInsn(INVOKESTATIC, host.name, host.entryOf(lambda), body.getDescriptor(), host.isInterface);
            if (!form.getReturnType().equals(Type.VOID_TYPE)) {
                cast(code, body.getReturnType(), form.getReturnType());
            }
            end(code, form.getReturnType().getOpcode(IRETURN));
        }

        private static void cast(MethodVisitor code, Type from, Type to) {
            if (!from.equals(to) && !to.getInternalName().equals(OBJECT)) {
                code.visitTypeInsn(CHECKCAST, to.getInternalName());
            }
        }

        private static void end(MethodVisitor code, int opcode) {
            code.visitInsn(opcode);
            code.visitMaxs(0, 0);
        }
    }

    /** Loads the arguments of a static method, and returns the number of their slots. */
    private static int load(MethodVisitor code, Type[] types) {
        int slot = 0;
        for (Type type : types) {
            code.visitVarInsn(type.getOpcode(ILOAD), slot);
            slot += type.getSize();
        }
        return slot;
    }
}
