package dev.attune.bench;

import dev.attune.client.config.InMemoryConfig;
import dev.attune.client.signal.FlagWork;
import dev.attune.client.signal.Signals;
import dev.attune.model.Bytes;
import dev.attune.model.config.ConfigUpdate;
import dev.attune.model.config.Digests;
import dev.attune.model.config.FileContent;
import dev.attune.model.config.FlagSources;
import dev.attune.model.config.InstanceSpec;
import dev.attune.openfeature.AttuneProvider;
import dev.openfeature.contrib.providers.flagd.Config;
import dev.openfeature.contrib.providers.flagd.FlagdOptions;
import dev.openfeature.contrib.providers.flagd.FlagdProvider;
import dev.openfeature.sdk.Client;
import dev.openfeature.sdk.EvaluationContext;
import dev.openfeature.sdk.ImmutableContext;
import dev.openfeature.sdk.OpenFeatureAPI;
import dev.openfeature.sdk.Value;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Compares the evaluations a second of Attune's provider and flagd's in-process provider, through OpenFeature's client on one thread. Attune
 * also counts each request for its variants, and builds its reports. The two take turns.
 */
public final class FlagEvaluations {
    private static final int USERS = 10_000;
    private static final int ROUNDS = 9;
    private static final int WARM_UP_ROUNDS = 2;
    private static final long TURN_NANOS = Duration.ofMillis(300).toNanos();
    private static final List<String> NAMES = List.of("no-rule", "rule", "percentage", "rule-and-percentage");
    private static final String FLAGS = """
            {"flags": {
              "no-rule": {FLAG},
              "rule": {FLAG, "targeting": {"if": [{"in": [{"var": "country"}, ["DE", "FR", "NL"]]}, "on", "off"]}},
              "percentage": {FLAG, "targeting": {"fractional": [["on", 10], ["off", 90]]}},
              "rule-and-percentage": {FLAG, "targeting": {"if": [
                {"ends_with": [{"var": "email"}, "@staff.example.org"]}, "on", {"fractional": [["on", 10], ["off", 90]]}]}}
            }}
            """.replace("FLAG", """
            "state": "ENABLED", "variants": {"on": true, "off": false}, "defaultVariant": "off"
            """);

    private final List<EvaluationContext> users =
            IntStream.range(0, USERS).mapToObj(FlagEvaluations::createUser).toList();
    private final Signals signals = new Signals((_, _) -> true, Runnable::run, Duration.ofSeconds(10));
    private final Client attune = OpenFeatureAPI.getInstance().getClient("attune");
    private final Client flagd = OpenFeatureAPI.getInstance().getClient("flagd");

    private FlagEvaluations() {}

    public static void main(String[] arguments) throws IOException {
        Bytes text = Bytes.utf8(FLAGS);
        FileContent content = new FileContent(FlagSources.FILE, "default", 1, 1, Digests.sha256(text), text, null);
        Path file = Files.writeString(Files.createTempFile("flags", ".json"), FLAGS);
        OpenFeatureAPI api = OpenFeatureAPI.getInstance();
        try (InMemoryConfig memory = new InMemoryConfig(
                InstanceSpec.of("shop-1", "prod", "shop"), new ConfigUpdate(1, true, List.of(content), List.of()))) {
            FlagEvaluations benchmark = new FlagEvaluations();
            api.setProviderAndWait("attune", new AttuneProvider(memory.config(), benchmark.signals, FlagWork::current));
            api.setProviderAndWait(
                    "flagd",
                    new FlagdProvider(FlagdOptions.builder()
                            .resolverType(Config.Resolver.FILE)
                            .offlineFlagSourcePath(file.toString())
                            .deadline(60_000)
                            .build()));
            benchmark.run();
        } finally {
            api.shutdown();
            Files.delete(file);
        }
    }

    private static EvaluationContext createUser(int number) {
        String domain = number % 100 == 0 ? "@staff.example.org" : "@example.org";
        return new ImmutableContext(
                "user-" + number,
                Map.of(
                        "email", new Value("user-" + number + domain),
                        "country", new Value(List.of("US", "DE", "JP", "BR").get(number % 4)),
                        "plan", new Value("free")));
    }

    private void run() {
        // Their hashes differ, so they select other users for the same share.
        for (String name : NAMES)
            if (Math.abs(countEnabled(attune, name) - countEnabled(flagd, name)) > USERS / 50)
                throw new IllegalStateException("the providers disagree on the share of " + name);
        System.out.println("| flags in a request | Attune, million/s | flagd, million/s | ratio |\n|---|---|---|---|");
        compare("all four", NAMES);
        for (String name : NAMES) compare(name, List.of(name));
        System.out.printf(
                "load average: %.1f%n",
                ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
    }

    private long countEnabled(Client client, String name) {
        return users.stream()
                .filter(user -> client.getBooleanValue(name, false, user))
                .count();
    }

    private void compare(String title, List<String> names) {
        List<Double> ours = new ArrayList<>();
        List<Double> theirs = new ArrayList<>();
        for (int round = -WARM_UP_ROUNDS; round < ROUNDS; round++) {
            if (round == 0) List.of(ours, theirs).forEach(List::clear);
            ours.add(measure(() -> serveWithCounting(names)) * names.size());
            theirs.add(measure(() -> users.forEach(user -> serve(flagd, names, user))) * names.size());
        }
        RoundStatistics ratio = RoundStatistics.ratios(ours, theirs);
        System.out.printf(
                "| %s | %.2f | %.2f | %.2f (%.2f–%.2f) |%n",
                title,
                RoundStatistics.of(ours).median(),
                RoundStatistics.of(theirs).median(),
                ratio.median(),
                ratio.min(),
                ratio.max());
    }

    /** Returns millions of requests a second. */
    private static double measure(Runnable requestOfEachUser) {
        long begun = System.nanoTime();
        long requests = 0;
        for (; System.nanoTime() - begun < TURN_NANOS; requests += USERS) requestOfEachUser.run();
        return requests * 1e3 / (System.nanoTime() - begun);
    }

    private void serveWithCounting(List<String> names) {
        for (EvaluationContext user : users)
            try (FlagWork work = FlagWork.begin()) {
                serve(attune, names, user);
                work.succeed();
            }
        signals.tick(System.nanoTime());
    }

    private static void serve(Client client, List<String> names, EvaluationContext user) {
        for (String name : names)
            if (client.getBooleanDetails(name, false, user).getErrorCode() != null)
                throw new IllegalStateException("an evaluation of " + name + " has failed");
    }
}
