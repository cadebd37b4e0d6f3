package dev.attune.workflows.rules;

import dev.attune.config.record.Records;
import dev.attune.config.settings.DeliveryDefaults;
import dev.attune.config.settings.EnvironmentSettings;
import dev.attune.config.settings.ProtectionGuard;
import dev.attune.model.Bytes;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.files.policies.ManualOverride;
import dev.attune.services.files.policies.OverrideKind;
import dev.attune.services.files.rules.RuleChecker;
import dev.attune.services.notify.channel.Channel;
import dev.attune.services.notify.delivery.NotificationKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** One attempt of {@link RuleService#copy}. Not thread-safe. */
final class RuleCopy {
    private final StoreView view;
    private final String environment;
    private final String application;
    private final String target;
    private final List<Compare> conditions = new ArrayList<>();
    private final List<Operation> writes = new ArrayList<>();

    RuleCopy(StoreView view, String environment, String application, String target) {
        this.view = view;
        this.environment = environment;
        this.application = application;
        this.target = target;
    }

    long commit(long nowMillis, Operation auditRecord) {
        for (OverrideKind kind : OverrideKind.values())
            kind.list(view, environment, application, nowMillis).forEach(each -> copyOverride(kind, each));
        if (!application.isEmpty()) {
            copySettings();
            view.range(NotificationKeys.channels(environment)).forEach(this::extendChannel);
        }
        writes.add(auditRecord);
        return view.commit(conditions, writes);
    }

    /** The override that lasts longer wins. */
    private void copyOverride(OverrideKind kind, OverrideKind.Entry entry) {
        List<String> path = new ArrayList<>(entry.path());
        path.set(application.isEmpty() ? 0 : 1, target);
        long end = entry.override().untilMillis() == 0
                ? Long.MAX_VALUE
                : entry.override().untilMillis();
        Bytes key = kind.key(path);
        if (view.get(key)
                .filter(stored -> ManualOverride.decode(stored.value()).holds(end))
                .isEmpty()) put(key, entry.override().encode());
    }

    private void copySettings() {
        EnvironmentSettings settings = RuleChecker.readSettings(view, environment);
        Map<String, List<String>> untested = settings.delivery().untestedKeys();
        DeliveryDefaults delivery = settings.delivery()
                .withUntestedKeys(
                        target,
                        Stream.of(target, application)
                                .flatMap(each -> untested.getOrDefault(each, List.of()).stream())
                                .toList());
        EnvironmentSettings next = settings.withDelivery(delivery.withGuards(copyGuards(delivery.guards())));
        int before = settings.approvalsOf(application);
        int after = settings.approvalsOf(target);
        if (before > after
                || (before == after && settings.applicationApprovals().containsKey(application)))
            next = next.withApprovals(target, before);
        if (!next.equals(settings)) put(EnvironmentSettings.key(environment), next.encode());
    }

    /** The target keeps its own guard of the same name. */
    private List<ProtectionGuard> copyGuards(List<ProtectionGuard> all) {
        Stream<ProtectionGuard> copies = all.stream()
                .filter(each -> each.application().equals(application)
                        && all.stream()
                                .noneMatch(own -> own.application().equals(target)
                                        && own.name().equals(each.name())))
                .map(each -> each.withApplication(target));
        return Stream.concat(all.stream(), copies).toList();
    }

    private void extendChannel(KeyValue stored) {
        Channel channel = Records.read(stored.value(), Channel.class);
        List<String> names = channel.applications();
        if (names.contains(application) && !names.contains(target) && names.size() < Channel.APPLICATIONS_MAX)
            put(stored.key(), Records.write(channel.withApplication(target)));
    }

    private void put(Bytes key, Bytes value) {
        conditions.add(Compare.modRevisionIs(
                key, view.get(key).map(KeyValue::modRevision).orElse(0L)));
        writes.add(Operation.Put.of(key, value));
    }
}
