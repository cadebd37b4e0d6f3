package dev.attune.server.datadir;

import dev.attune.consensus.MemberId;
import dev.attune.model.text.OptionFile;
import dev.attune.server.options.Engine;
import dev.attune.services.base.cluster.DataFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Identifies the owner of a data directory. Written at the first start and checked at every start, so that a disk is
 * never used under another name or in another cluster (G11).
 *
 * @param networkId the id that members compare when they connect
 * @param engine the engine that wrote the log; no other can read it
 * @param witness whether the member votes without storing data
 * @param begun whether the member has participated in a cluster, so that its log must exist
 * @param format the {@link DataFormat} that a version needs to open the directory; 0 if every version may try
 */
public record NodeIdentity(
        MemberId member, String networkId, Engine engine, boolean witness, boolean begun, int format) {
    private static final String FILE = "identity.properties";

    // The engine is the only entry whose unknown values all released versions refuse and print, so it carries the
    // format.
    private static final Pattern ENGINE_AND_FORMAT = Pattern.compile("(\\w+) in data format ([0-9]{1,9})\\b.*");

    public NodeIdentity(MemberId member, String networkId, Engine engine, boolean witness, boolean begun) {
        this(member, networkId, engine, witness, begun, 0);
    }

    static boolean exists(Path directory) {
        return Files.exists(directory.resolve(FILE));
    }

    static NodeIdentity read(Path directory) throws IOException {
        Path file = directory.resolve(FILE);
        Properties properties = OptionFile.read(file.toString(), Files.readAllBytes(file));
        String member = properties.getProperty("member", "");
        String network = properties.getProperty("network", "");
        if (member.isEmpty() || network.isEmpty())
            throw new IOException(file + " is damaged (expected: member and network)");
        String engine = properties.getProperty("consensus", Engine.RAFT.toString());
        Matcher marked = ENGINE_AND_FORMAT.matcher(engine);
        int format = marked.matches() ? Integer.parseInt(marked.group(2)) : 0;
        requireSupported(directory.toString(), format);
        return new NodeIdentity(
                new MemberId(member),
                network,
                Engine.named(format == 0 ? engine : marked.group(1)),
                Boolean.parseBoolean(properties.getProperty("witness")),
                Boolean.parseBoolean(properties.getProperty("begun")),
                format);
    }

    /** Fails for data of a later version. */
    public static void requireSupported(String data, int format) throws IOException {
        if (format > DataFormat.CURRENT)
            throw new IOException(data + " is in data format " + format + ", and this version reads formats up to "
                    + DataFormat.CURRENT
                    + ". Start the later version again, or restore a backup from before the upgrade.");
    }

    public void write(Path directory) throws IOException {
        String marker = format == 0 ? "" : " in data format " + format + ", which needs a later version of Attune";
        PrivateFile.write(
                directory.resolve(FILE),
                "member=" + member + "\nnetwork=" + networkId + "\nconsensus=" + engine + marker + "\nwitness="
                        + witness + "\nbegun=" + begun + "\n");
    }
}
