package dev.attune.services.write.effect;

import dev.attune.config.edit.KeyEdit;
import dev.attune.config.format.Document;
import dev.attune.config.instance.InstanceRecord;
import dev.attune.config.release.GrayRule;
import dev.attune.config.release.Lookup;
import dev.attune.config.release.Pointer;
import dev.attune.http.RequestMemory;
import dev.attune.model.Bytes;
import dev.attune.model.config.Audience;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.InstanceSpec;
import dev.attune.rollout.plan.FileMove;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.policies.InstanceReader;
import dev.attune.services.write.edits.Overlays;
import dev.attune.services.write.plan.NextContent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds the overlays and canary rules that keep other values than a write sets, in one view. Not thread-safe; blocks. */
public final class MissedVersionFinder {
    private static final Audience ALL = new Audience(Set.of(), List.of(), Map.of(), Audience.EVERYONE);

    private final InstanceReader instances;
    private final Overlays overlays = new Overlays();
    private final Map<String, List<InstanceRecord>> fleets = new HashMap<>();

    public MissedVersionFinder(InstanceReader instances) {
        this.instances = instances;
    }

    /** @param moves all moves of a write that is stored, but may still be rolling out */
    public List<MissedVersion> find(
            FileSnapshot snapshot, FileMove move, Map<Coordinate, FileMove> moves, List<KeyEdit> named) {
        List<FileSnapshot> others = overlays.find(snapshot);
        if (others.isEmpty() && snapshot.present().gray().isEmpty()) return List.of();
        WrittenKeys written = compare(snapshot, move).include(named);
        List<MissedVersion> missed = findRules(snapshot, written, snapshot.current() != move.after());
        for (FileSnapshot each : others) {
            FileMove own = moves.get(each.file());
            if (own != null && (own.before() == 0 || own.after() == 0)) continue;
            List<String> keys = own == null
                    ? written.listDiffering(Overlays.parseCurrent(each))
                    : written.listLeftOut(compare(each, own));
            if (!keys.isEmpty()) missed.add(describeOverlay(each, keys, null));
        }
        return missed;
    }

    /** Returns what a release of this content would miss. */
    public List<MissedVersion> preview(FileSnapshot snapshot, Bytes content, Predicate<Coordinate> readable) {
        List<FileSnapshot> others = overlays.find(snapshot);
        if (snapshot.current() == 0
                || (others.isEmpty() && snapshot.present().gray().isEmpty())) return List.of();
        Document current = Overlays.parseCurrent(snapshot);
        WrittenKeys written = new WrittenKeys(
                current, Document.stored(snapshot.file().file(), snapshot.format(), content, NodeLimits.parsing()));
        List<MissedVersion> missed = findRules(snapshot, written, true);
        List<KeyEdit> edits = written.toEdits();
        for (FileSnapshot each : others) {
            if (!readable.test(each.file())) continue;
            Document overlay = Overlays.parseCurrent(each);
            List<String> keys = written.listDiffering(overlay);
            if (keys.isEmpty()) continue;
            RequestMemory.announce(4L * (overlay.bytes().size() + content.size()));
            missed.add(describeOverlay(each, keys, Overlays.copyEdits(edits, overlay)));
        }
        return missed;
    }

    /** Returns a canary rule that keeps a written key from all instances of a file, alone or with the other rules. */
    public Optional<String> findHidingRule(FileSnapshot snapshot, NextContent content) {
        List<MissedVersion> rules =
                findRules(snapshot, new WrittenKeys(Overlays.parseCurrent(snapshot), content.parse()), true);
        if (rules.isEmpty()) return Optional.empty();
        Map<String, Set<String>> hiddenFrom = new HashMap<>();
        List<String> all = listInstances(snapshot, any -> true);
        for (MissedVersion rule : rules) {
            // The instances of the applications that import a public file are not listed.
            if (snapshot.findCanaryRule(rule.rule()).orElseThrow().audience().equals(ALL))
                return Optional.of(rule.rule());
            if (snapshot.reachesOthers() || rule.instances().isEmpty()) continue;
            for (String key : rule.keys().isEmpty() ? List.of("") : rule.keys()) {
                Set<String> served = hiddenFrom.computeIfAbsent(key, any -> new HashSet<>());
                served.addAll(rule.instances());
                if (served.containsAll(all)) return Optional.of(rule.rule());
            }
        }
        return Optional.empty();
    }

    private static WrittenKeys compare(FileSnapshot snapshot, FileMove move) {
        return new WrittenKeys(Overlays.parse(snapshot, move.before()), Overlays.parse(snapshot, move.after()));
    }

    /** @param pending whether the write is not current yet, so that no rule has followed it */
    private List<MissedVersion> findRules(FileSnapshot snapshot, WrittenKeys written, boolean pending) {
        Pointer pointer = snapshot.present();
        List<MissedVersion> missed = new ArrayList<>();
        for (GrayRule rule : pointer.gray()) {
            Document version = Overlays.parse(snapshot, rule.release());
            List<String> keys = pending
                    ? written.listOverridden(
                            version, snapshot.readLayers(pointer).findKeys(rule))
                    : written.listDiffering(version);
            if (keys.isEmpty() && version.keys() != null) continue;
            missed.add(new MissedVersion(
                    snapshot.file(),
                    rule.name(),
                    rule.release(),
                    keys,
                    listInstances(snapshot, each -> pointer.releaseFor(each) == rule.release()),
                    null));
        }
        return missed;
    }

    private MissedVersion describeOverlay(FileSnapshot overlay, List<String> keys, @Nullable Bytes edited) {
        return new MissedVersion(
                overlay.file(), "", overlay.current(), keys, listInstances(overlay, each -> true), edited);
    }

    private List<String> listInstances(FileSnapshot snapshot, Predicate<InstanceSpec> selected) {
        Coordinate file = snapshot.file();
        Set<String> present = overlays.findInAll(snapshot).stream()
                .map(each -> each.file().cluster())
                .collect(Collectors.toSet());
        return fleets
                .computeIfAbsent(
                        file.application(),
                        name -> instances
                                .list(file.environment(), name, snapshot.view().level())
                                .value())
                .stream()
                .filter(each -> each.files().isEmpty() || each.files().contains(file.file()))
                .map(each -> each.spec().toSpec())
                .filter(each -> findOverlay(each, present).equals(file.cluster()))
                .filter(selected)
                .map(InstanceSpec::id)
                .distinct()
                .toList();
    }

    private static String findOverlay(InstanceSpec instance, Set<String> present) {
        return Lookup.order(instance.cluster(), instance.dataCentre()).stream()
                .filter(present::contains)
                .findFirst()
                .orElse(Coordinate.DEFAULT_CLUSTER);
    }
}
