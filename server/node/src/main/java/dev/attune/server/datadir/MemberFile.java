package dev.attune.server.datadir;

import dev.attune.consensus.MemberId;
import dev.attune.model.text.TextFile;
import dev.attune.services.base.cluster.Member;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Stores the members' addresses for a node that has no state to read them from: a witness, or a joining node. Each
 * member is one line of space-separated fields.
 */
public final class MemberFile {
    private final Path file;
    private String written = "";

    public MemberFile(Path file) {
        this.file = file;
    }

    /** Returns the stored members, or an empty list if the file does not exist. */
    public List<Member> read() throws IOException {
        List<Member> members = new ArrayList<>();
        if (!Files.exists(file)) return members;
        for (String line :
                TextFile.read(file.toString(), Files.readAllBytes(file)).lines().toList()) {
            String[] parts = line.split(" ", -1);
            if (parts.length != 3) throw new IOException(file + " is damaged (expected: lines of ID PEER API)");
            members.add(new Member(new MemberId(parts[0]), parts[1], parts[2]));
        }
        return members;
    }

    /** Replaces the file if the members have changed. */
    public void write(List<Member> members) throws IOException {
        String text = members.stream()
                .map(each -> each.id() + " " + each.peerAddress() + " " + each.apiAddress() + "\n")
                .collect(Collectors.joining());
        if (text.equals(written)) return;
        PrivateFile.write(file, text);
        written = text;
    }
}
