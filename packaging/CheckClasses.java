import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.objectweb.asm.ClassReader;

/**
 * A build step that fails if our code, or a built-in plugin of Connect, names a class that the runnable jar lacks. Tests on Maven's
 * class path would not notice that.
 *
 * <p>Argument: the shaded jar. ASM must be on the class path.
 */
final class CheckClasses {
    private static final Pattern CHECKED = Pattern.compile("(io/ottla|org/apache/kafka/(connect|streams))/.*\\.class");
    private static final Pattern IN_DESCRIPTOR = Pattern.compile("L([^;]+);");
    private static final int CLASS_CONSTANT = 7;
    private static final int NAME_AND_TYPE_CONSTANT = 12;

    private CheckClasses() {}

    public static void main(String[] arguments) throws IOException {
        Map<String, String> firstUsers = new TreeMap<>();
        try (ZipFile jar = new ZipFile(arguments[0])) {
            for (ZipEntry entry : Collections.list(jar.entries())) {
                if (CHECKED.matcher(entry.getName()).matches()) {
                    try (InputStream in = jar.getInputStream(entry)) {
                        namedBy(new ClassReader(in)).forEach(name -> firstUsers.putIfAbsent(name + ".class", entry.getName()));
                    }
                }
            }
            firstUsers.keySet().removeIf(file -> jar.getEntry(file) != null || ClassLoader.getPlatformClassLoader().getResource(file) != null);
        }
        firstUsers.forEach((file, user) -> System.err.println("The jar lacks " + file + ", which " + user + " names."));
        if (!firstUsers.isEmpty()) {
            System.err.println("Add the libraries to the dependencies in server/pom.xml.");
            System.exit(1);
        }
    }

    /** The classes that a class extends, creates or calls, and those in the signatures of what it calls. */
    private static List<String> namedBy(ClassReader type) {
        List<String> names = new ArrayList<>();
        char[] buffer = new char[type.getMaxStringLength()];
        for (int index = 1; index < type.getItemCount(); index++) {
            int offset = type.getItem(index);
            // The slot after a long or a double is empty.
            int tag = offset == 0 ? 0 : type.readByte(offset - 1);
            if (tag == CLASS_CONSTANT || tag == NAME_AND_TYPE_CONSTANT) {
                String text = type.readUTF8(tag == CLASS_CONSTANT ? offset : offset + 2, buffer);
                if (tag == CLASS_CONSTANT && !text.startsWith("[")) {
                    names.add(text);
                } else {
                    IN_DESCRIPTOR.matcher(text).results().forEach(match -> names.add(match.group(1)));
                }
            }
        }
        return names;
    }
}
