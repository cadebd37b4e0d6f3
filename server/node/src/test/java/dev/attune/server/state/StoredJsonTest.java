package dev.attune.server.state;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.config.record.Records;
import dev.attune.http.Json;
import dev.attune.model.Bytes;
import dev.attune.services.base.keyspace.EditedValue;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Hashes, tags and conditional writes depend on the exact bytes of a record, so the nodes of two releases must agree on them. */
final class StoredJsonTest {
    private static final String PACKAGE = "dev.attune.";

    private record Pin(String name, Bytes json) {
        Class<?> type() throws ClassNotFoundException {
            return Class.forName(PACKAGE + name);
        }
    }

    @Test
    void pinnedRecord_isReadAndWrittenAsTheSameBytes() throws Exception {
        for (Pin pin : readPins("records.txt"))
            assertThat(Records.write(Records.read(pin.json, pin.type())).toUtf8())
                    .as(pin.name)
                    .isEqualTo(pin.json.toUtf8());
        for (Pin pin : readPins("api-records.txt"))
            assertThat(Json.write(Json.read(pin.json, pin.type())).toUtf8())
                    .as(pin.name)
                    .isEqualTo(pin.json.toUtf8());
    }

    @Test
    void editedValue_hasTheTagThatRelease9Gives() throws Exception {
        Pin pin = readPins("records.txt").stream()
                .filter(each -> each.name.equals("config.settings.FileSettings"))
                .findFirst()
                .orElseThrow();

        assertThat(EditedValue.tagOf(Records.read(pin.json, pin.type()))).isEqualTo("c192ccdb7aa645804647f");
    }

    @Test
    void everyRecordThatANodeReads_isPinned() throws IOException {
        Set<String> read = new TreeSet<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            Path path = Path.of(entry);
            if (path.endsWith("classes")) collectReadTypes(path, read);
            else if (entry.matches(".*attune-[^/\\\\]*(?<!-tests)\\.jar"))
                try (FileSystem jar = FileSystems.newFileSystem(path)) {
                    collectReadTypes(jar.getPath("/"), read);
                }
        }

        assertThat(read).contains("config.audit.AuditRecord", "autopilot.tuning.state.PolicyState");
        readPins("records.txt").forEach(pin -> read.remove(pin.name));
        assertThat(read).as("records without a line in records.txt").isEmpty();
    }

    private static List<Pin> readPins(String resource) throws IOException {
        try (InputStream in = requireNonNull(StoredJsonTest.class.getResourceAsStream(resource))) {
            return new String(in.readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                    .map(line -> line.split(" ", 2))
                    .map(parts -> new Pin(parts[0], Bytes.utf8(parts[1])))
                    .toList();
        }
    }

    private static void collectReadTypes(Path classes, Set<String> found) throws IOException {
        try (Stream<Path> files = Files.walk(classes)) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith(".class")).toList())
                for (MethodModel method : ClassFile.of().parse(file).methods())
                    method.code().ifPresent(code -> collectReadTypes(code, found));
        }
    }

    /** Finds the class literals that are passed to {@link Records#read}. */
    private static void collectReadTypes(CodeModel code, Set<String> found) {
        var steps = code.elementStream().filter(Instruction.class::isInstance).toList();
        for (int i = 1; i < steps.size(); i++)
            if (steps.get(i) instanceof InvokeInstruction call
                    && call.owner().name().equalsString("dev/attune/config/record/Records")
                    && call.name().equalsString("read")
                    && steps.get(i - 1) instanceof ConstantInstruction literal
                    && literal.constantValue() instanceof ClassDesc type) {
                ClassDesc element = type.isArray() ? type.componentType() : type;
                String name = element.packageName() + "." + element.displayName();
                if (name.startsWith(PACKAGE)) found.add(name.substring(PACKAGE.length()));
            }
    }
}
