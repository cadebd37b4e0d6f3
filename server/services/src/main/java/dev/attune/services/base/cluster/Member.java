package dev.attune.services.base.cluster;

import dev.attune.consensus.MemberId;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.SystemKeys;
import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;
import dev.attune.model.wire.MalformedException;
import java.net.InetSocketAddress;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The addresses of a member, stored under {@code \0member/<id>}.
 *
 * @param peerAddress {@code host:port} that other members connect to
 * @param apiAddress {@code host:port} that clients connect to; empty until the member has stored it
 */
public record Member(MemberId id, String peerAddress, String apiAddress, Placement placement) {
    private static final String FOLDER = "member/";

    /** The keys of all member records. */
    public static final KeyRange ALL = KeyRange.prefix(folder());

    private static final int VERSION = 1;
    private static final Pattern ADDRESS = Pattern.compile("\\[?([A-Za-z0-9._:%-]{1,253})]?:([0-9]{1,5})");

    public Member {
        parse(peerAddress);
        if (!apiAddress.isEmpty()) parse(apiAddress);
    }

    /** Creates a member whose placement is not known. */
    public Member(MemberId id, String peerAddress, String apiAddress) {
        this(id, peerAddress, apiAddress, Placement.NONE);
    }

    /** Returns the key prefix of all member records. */
    public static Bytes folder() {
        return SystemKeys.of(FOLDER);
    }

    public static Bytes key(MemberId id) {
        return SystemKeys.of(FOLDER + id);
    }

    /** Returns the id of the member that a record's key names. */
    public static MemberId idOfKey(Bytes key) {
        return new MemberId(key.toUtf8().substring(1 + FOLDER.length()));
    }

    /** Returns the value of the record, with the data format of this release. */
    public Bytes value() {
        Encoder out = new Encoder().byteValue(VERSION).text(peerAddress).text(apiAddress);

        return out.text(placement.dataCenter())
                .bool(placement.replica())
                .varint(DataFormat.CURRENT)
                .toBytes();
    }

    /** Returns the {@link DataFormat} of the release that wrote a record; 0 for the first ones, which stored none. */
    public static long readFormat(KeyValue record) {
        Decoder in = new Decoder(record.value());
        requireVersion(in);

        in.slice();
        in.slice();
        if (in.remaining() == 0) return 0;
        in.slice();
        in.bool();
        return in.remaining() == 0 ? 0 : in.varint();
    }

    public static Member of(Bytes key, Bytes value) {
        return read(idOfKey(key), new Decoder(value));
    }

    private static void requireVersion(Decoder in) {
        int version = in.byteValue();
        if (version != VERSION)
            throw new MalformedException("member version: " + version + " (expected: " + VERSION + ")");
    }

    private static Member read(MemberId id, Decoder in) {
        requireVersion(in);
        return new Member(
                id, in.text(), in.text(), in.remaining() == 0 ? Placement.NONE : new Placement(in.text(), in.bool()));
    }

    /** Parses {@code host:port} without resolving the host. Fails with {@code INVALID_ARGUMENT}. */
    public static InetSocketAddress parse(String address) {
        Matcher matcher = ADDRESS.matcher(address);
        if (!matcher.matches() || Integer.parseInt(matcher.group(2)) > 65535)
            throw new AttuneException(ErrorCode.INVALID_ARGUMENT, "address: malformed (expected: host:port)");
        return InetSocketAddress.createUnresolved(matcher.group(1), Integer.parseInt(matcher.group(2)));
    }
}
