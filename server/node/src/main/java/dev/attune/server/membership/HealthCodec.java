package dev.attune.server.membership;

import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;
import dev.attune.services.base.cluster.MemberHealth;
import java.util.List;
import java.util.Optional;

/** Encodes a member's health for other members. Add new fields only at the end. It reads that of every release, so that outdated members can be named. */
final class HealthCodec {
    private HealthCodec() {}

    static byte[] encode(MemberHealth health) {
        MemberHealth.Upkeep upkeep = health.upkeep();
        return new Encoder()
                .varint(health.appliedIndex())
                .varint(health.revision())
                .text(health.stateHash())
                .varint(health.diskFreeBytes())
                .varint(health.diskBytes())
                .text(health.version())
                .varint(health.instances())
                .varint(upkeep.clockMillis())
                .text(upkeep.notReady())
                .varint(upkeep.certificateEndsMillis())
                .varint(upkeep.backups().everyMillis())
                .varint(upkeep.backups().newestMillis())
                .text(upkeep.backups().problem())
                .bool(upkeep.secretKeys().isPresent())
                .text(String.join(",", upkeep.secretKeys().orElse(List.of())))
                .varint(upkeep.refusingHosts())
                .varint(upkeep.memory().indexPercent())
                .text(String.join(",", upkeep.memory().fullShares()))
                .text(String.join(",", upkeep.missingKeys()))
                .text(upkeep.keyFileProblem())
                .bool(upkeep.diskFull())
                .varint(health.format())
                .toArray();
    }

    static MemberHealth decode(byte[] bytes) {
        Decoder in = new Decoder(bytes);
        return new MemberHealth(
                in.varint(),
                in.varint(),
                in.text(),
                in.varint(),
                in.varint(),
                in.text(),
                (int) in.varint(),
                upkeep(in),
                in.remaining() == 0 ? 0 : in.varint(Integer.MAX_VALUE));
    }

    private static MemberHealth.Upkeep upkeep(Decoder in) {
        if (in.remaining() == 0) return MemberHealth.Upkeep.UNKNOWN;
        return new MemberHealth.Upkeep(
                in.varint(),
                in.text(),
                in.varint(),
                new MemberHealth.Backups(in.varint(), in.varint(), in.text()),
                secretKeys(in),
                in.remaining() == 0 ? 0 : in.varint(Integer.MAX_VALUE),
                in.remaining() == 0
                        ? MemberHealth.Memory.UNKNOWN
                        : new MemberHealth.Memory(in.varint(Integer.MAX_VALUE), split(in.text())),
                in.remaining() == 0 ? List.of() : split(in.text()),
                in.remaining() == 0 ? "" : in.text(),
                in.remaining() > 0 && in.bool());
    }

    private static Optional<List<String>> secretKeys(Decoder in) {
        if (in.remaining() == 0) return Optional.empty();
        boolean known = in.bool();
        String all = in.text();
        return known ? Optional.of(split(all)) : Optional.empty();
    }

    private static List<String> split(String list) {
        return list.isEmpty() ? List.of() : List.of(list.split(",", -1));
    }
}
