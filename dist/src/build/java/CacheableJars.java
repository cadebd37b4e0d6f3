import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFileVersion;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.eclipse.jgit.api.Git;
import picocli.CommandLine;

/**
 * Copies the two libraries whose classes the AOT cache of JDK 25 would omit, so that every start would have to parse and verify them. Picocli's classes
 * get the format of Java 8 instead of Java 5, and JGit loses its jar signature. No instruction changes.
 */
public final class CacheableJars {
    private static final ClassTransform VERSION = (builder, element) -> builder.with(
            element instanceof ClassFileVersion ? ClassFileVersion.of(ClassFile.JAVA_8_VERSION, 0) : element);

    private CacheableJars() {}

    /** Takes the folder for the copies. */
    public static void main(String[] arguments) throws IOException, URISyntaxException {
        Path folder = Files.createDirectories(Path.of(arguments[0]));
        for (Class<?> library : List.of(CommandLine.class, Git.class)) {
            Path jar = Path.of(
                    library.getProtectionDomain().getCodeSource().getLocation().toURI());
            copy(jar, folder.resolve(jar.getFileName()));
        }
    }

    private static void copy(Path source, Path target) throws IOException {
        try (var jar = new ZipFile(source.toFile());
                var copy = new ZipOutputStream(Files.newOutputStream(target))) {
            for (ZipEntry entry : Collections.list(jar.entries())) {
                String name = entry.getName();
                if (name.matches("META-INF/[^/]*\\.(SF|RSA)")) continue;
                byte[] content = jar.getInputStream(entry).readAllBytes();
                if (name.matches("picocli/.*\\.class")) content = addStackMaps(content);
                if (name.equals(JarFile.MANIFEST_NAME)) content = removeDigests(content);
                var written = new ZipEntry(name);
                written.setTime(entry.getTime());
                copy.putNextEntry(written);
                copy.write(content);
            }
        }
    }

    private static byte[] addStackMaps(byte[] original) {
        ClassFile files = ClassFile.of(ClassFile.StackMapsOption.GENERATE_STACK_MAPS);
        // Only a method that is built again gets a stack map.
        return files.transformClass(
                files.parse(original),
                VERSION.andThen(ClassTransform.transformingMethodBodies(CodeTransform.ACCEPT_ALL)));
    }

    private static byte[] removeDigests(byte[] original) throws IOException {
        var manifest = new Manifest(new ByteArrayInputStream(original));
        manifest.getEntries().clear();
        var bytes = new ByteArrayOutputStream();
        manifest.write(bytes);
        return bytes.toByteArray();
    }
}
