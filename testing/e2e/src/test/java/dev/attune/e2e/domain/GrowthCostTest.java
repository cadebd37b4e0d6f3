package dev.attune.e2e.domain;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.function.IntToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares what the node allocates for a job at two sizes, or for two jobs. That hardly depends on the machine. */
final class GrowthCostTest extends VotingFixture {
    private static final double TENFOLD_MAX = 12;

    @Test
    void searchInOneFile_costsInProportionToItsHits() {
        requireProportion(400, hits -> {
            put("one" + hits + "/shop/messages.properties", listProperties(hits, "Please try again"));
            return measureSearch("one" + hits, hits);
        });
    }

    @Test
    void searchInManyApplications_costsInProportionToItsHits() throws IOException {
        for (int applications : new int[] {20, 200}) writeFiles("many" + applications, applications, 1);
        requireProportion(20, applications -> {
            ok("apply many" + applications + " many" + applications + " --no-diff");
            return measureSearch("many" + applications, 20 * applications);
        });
    }

    @Test
    void applyOfOneKey_costsAFewWritesOfItsFile() throws IOException {
        String keys = listYaml(2_000, "value");
        write("one-key/app.yaml", "first: 0\n" + keys);
        ok("apply " + environment + "/shop one-key --no-diff");
        long apply = Long.MAX_VALUE;
        for (int round = 1; round <= 2; round++) {
            write("one-key/app.yaml", "first: " + round + "\n" + keys);
            apply = Math.min(apply, measure("apply " + environment + "/shop one-key"));
        }

        long put = NodeAllocations.measure(() -> put(environment + "/shop/app.yaml", "first: 3\n" + keys));

        assertThat((double) apply / put).isBetween(1.0, 4.0);
    }

    @Test
    void applyAfterAnUndo_costsInProportionToItsKeys() throws IOException {
        for (int keys : new int[] {200, 2_000}) write("undone" + keys + "/app.properties", listProperties(keys, "new"));
        requireProportion(200, keys -> {
            String address = "undone" + keys + "/shop/app.properties";
            put(address, listProperties(keys, "good"));
            put(address, listProperties(keys, "bad"));
            ok("rollback " + address + " -y");
            return measure("apply undone" + keys + "/shop undone" + keys + " --no-diff");
        });
    }

    @Test
    void promotionOfNewFiles_costsInProportionToThem() throws IOException {
        for (int applications : new int[] {4, 40}) writeFiles("stage" + applications, applications, 5);
        requireProportion(4, applications -> {
            ok("apply stage" + applications + " stage" + applications + " --no-diff");
            put("live" + applications + "/seed/app.properties", "a=1\n");
            return measure("promote stage" + applications + " live" + applications + " -y");
        });
    }

    @Test
    void rollbackOfTheLastWrite_doesNotReadTheEarlierOnes() throws Exception {
        long few = measureRollbackAfter(30);
        long many = measureRollbackAfter(300);

        assertThat((double) many / few).isLessThan(2);
    }

    /** The files must be parsed for the second case, because they have all its words. The search for a suggestion is still made for each key, in its own environment. */
    @ParameterizedTest
    @CsvSource({"absent.name, message%d000.checkout, 3", "*.message0.value, *.message%d.value, 1.2"})
    void environmentKeysThatMatchNothing_shareOnePassOverTheOtherEnvironments(String first, String more, double max) {
        String application = "/a" + first.length();
        for (int i = 0; i < 24; i++) put("rules" + i + application + "/app.yaml", listYaml(600, "value" + i));
        List<String> eight = IntStream.range(0, 8)
                .mapToObj(i -> i == 0 ? first : more.formatted(i))
                .toList();

        long one = measureRules("rules0" + application, List.of(first));

        assertThat((double) measureRules("rules0" + application, eight) / one).isLessThan(max);
    }

    private long measureRules(String application, List<String> keys) {
        ok("file settings " + application + "/app.yaml --environment-key " + String.join(" --environment-key ", keys));
        Runnable list = () -> assertThat(ok("application rules " + application)).contains(keys);
        list.run();
        return NodeAllocations.measure(list);
    }

    private long measureRollbackAfter(int writes) throws Exception {
        String path = "/api/v1/envs/" + environment + "/apps/orders/files/app.properties/keys/size";
        for (int i = 0; i < writes; i++) rest().call("PUT", path, "1" + i);
        // These chain and index the audit records, as the node does in the background.
        rest().call("GET", "/api/v1/audit?limit=1", "");
        ok("rollback " + file + " --dry-run");
        return measure("rollback " + file + " -y");
    }

    private static void requireProportion(int size, IntToLongFunction job) {
        long small = job.applyAsLong(size);
        assertThat((double) job.applyAsLong(10 * size) / small).isBetween(1.0, TENFOLD_MAX);
    }

    private long measureSearch(String place, int hits) {
        Runnable search = () -> assertThat(
                        ok("file search checkout --in " + place).lines().count())
                .isEqualTo(1L + hits);
        // The first run also loads classes.
        search.run();
        return NodeAllocations.measure(search);
    }

    private long measure(String line) {
        return NodeAllocations.measure(() -> ok(line));
    }

    private void writeFiles(String folder, int applications, int files) throws IOException {
        for (int i = 0; i < applications * files; i++)
            write(folder + "/a" + i / files + "/default/f" + i % files + ".yaml", listYaml(20, folder + "-" + i));
    }

    private static String listProperties(int keys, String value) {
        return IntStream.range(0, keys)
                .mapToObj(i -> "checkout.message" + i + "=" + value + i + "\n")
                .collect(Collectors.joining());
    }

    private static String listYaml(int keys, String value) {
        return IntStream.range(0, keys)
                .mapToObj(i -> "  message" + i + ": " + value + "\n")
                .collect(Collectors.joining("", "checkout:\n", ""));
    }
}
