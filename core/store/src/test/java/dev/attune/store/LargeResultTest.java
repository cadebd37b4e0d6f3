package dev.attune.store;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.RequestId;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.OperationResult;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Results and watch messages stay within their limits, and no limit changes the state. */
class LargeResultTest {
    private static final KeyRange BLOBS = KeyRange.prefix(Bytes.utf8("blobs/"));
    private static final int KEYS = 24;
    private static final int VALUE_BYTES = 500_000;

    private final Store store = filled();

    private static Store filled() {
        Store store = Store.open(new InMemoryRevisionStore());
        for (int i = 0; i < KEYS; i++) {
            byte[] value = new byte[VALUE_BYTES];
            value[0] = (byte) (KEYS - i);
            store.apply(
                    i + 1,
                    new Command.Mutate(null, Operation.Put.of(Bytes.utf8("blobs/" + (10 + i)), Bytes.wrap(value))));
        }
        return store;
    }

    private static byte[] command(long sequence, Operation operation) {
        return CommandCodec.encode(new Command.Mutate(new RequestId(7, sequence, 0), operation));
    }

    @Test
    void deleteWithTooManyPreviousValues_takesEffectWithTheHashOfAnUnlimitedMember() {
        Store unlimited = filled();
        byte[] delete = command(1, new Operation.Delete(BLOBS, true));

        CommandResult whole = ResultCodec.decode(unlimited.apply(100, delete, Long.MAX_VALUE));
        CommandResult limited = ResultCodec.decode(store.apply(100, delete));

        assertThat(((OperationResult.Delete) requireNonNull(whole.result())).previous())
                .hasSize(KEYS);
        assertThat(limited.error()).isEqualTo(ErrorCode.ALREADY_APPLIED);
        assertThat(((OperationResult.Range) requireNonNull(
                                store.read(Operation.Range.of(BLOBS)).result()))
                        .count())
                .isZero();
        assertThat(store.stateHash()).isEqualTo(unlimited.stateHash());
    }

    @Test
    void smallResultOfSortingLargeValues_isReturnedWhateverTheLimit() {
        Operation.Sort byValue = new Operation.Sort(Operation.Sort.Target.VALUE, Operation.Sort.Order.ASCENDING);
        Operation lowest = new Operation.Range(BLOBS, 1, 0, byValue, Operation.View.KEYS_ONLY, Operation.Filter.NONE);

        CommandResult result = ResultCodec.decode(store.apply(100, command(1, lowest), 0));

        assertThat(((OperationResult.Range) requireNonNull(result.result())).keyValues())
                .extracting(KeyValue::key)
                .containsExactly(Bytes.utf8("blobs/33"));
    }

    @Test
    void measure_countsPreviousValuesCopiedValuesAndReadsOfOwnWrites() {
        List<Operation> copies = new ArrayList<>();
        List<Operation> reads =
                new ArrayList<>(List.of(Operation.Put.of(Bytes.utf8("new"), Bytes.wrap(new byte[VALUE_BYTES]))));
        for (int i = 0; i < KEYS; i++) {
            copies.add(new Operation.Put(Bytes.utf8("blobs/" + (10 + i)), Bytes.EMPTY, 0, false, true, false));
            reads.add(Operation.Range.of(KeyRange.key(Bytes.utf8("new"))));
        }

        for (Operation each : List.of(
                new Operation.Delete(BLOBS, true),
                new Operation.Txn(List.of(), copies, List.of()),
                new Operation.Txn(List.of(), reads, List.of())))
            assertThat(store.measure(new Command.Mutate(null, each), Store.RESULT_BYTES_MAX))
                    .isGreaterThan(Store.RESULT_BYTES_MAX);
        assertThat(store.measure(new Command.Mutate(null, new Operation.Delete(BLOBS, false)), Store.RESULT_BYTES_MAX))
                .isZero();
    }

    @Test
    void measuredSize_equalsTheSizeThatIsRead_alsoInThePastAndAfterARestart() {
        long before = store.revision();
        store.apply(100, command(1, Operation.Put.of(Bytes.utf8("blobs/10"), Bytes.utf8("short"))));
        store.commit();
        Operation.Range all = Operation.Range.of(BLOBS);

        for (Store each : List.of(store, Store.open(store.revisionStore())))
            for (Operation read :
                    List.of(all, all.withLimit(3), all.atRevision(before), all.withView(Operation.View.KEYS_ONLY))) {
                ResultMeter actual = ResultMeter.upTo(Long.MAX_VALUE);
                each.read(read, actual);
                assertThat(each.measure(read, ResultMeter.upTo(Long.MAX_VALUE)).bytes())
                        .isEqualTo(actual.bytes());
            }
    }

    @Test
    void pagedRead_endsAtTheLimitAndCountsAllKeys() {
        var page = (OperationResult.Range) store.read(Operation.Range.of(BLOBS), new ResultMeter(1 << 20, true))
                .result();

        assertThat(requireNonNull(page).keyValues()).hasSize(2);
        assertThat(page.more()).isTrue();
        assertThat(page.count()).isEqualTo(KEYS);
    }

    @Test
    void largeRevision_isFragmentedOrEndsTheWatchAndLeavesOtherWatchesAlone() {
        WatchHub hub = new WatchHub(store, 6 << 20, 0);
        List<WatchMessage> fragments = new ArrayList<>();
        List<WatchMessage> unsplit = new ArrayList<>();
        List<WatchMessage> plain = new ArrayList<>();
        hub.open(new WatchSpec(BLOBS, 0, true, true, true, false, 1 << 20), fragments::add);
        hub.open(new WatchSpec(BLOBS, 0, true, true, true, false, 0), unsplit::add);
        hub.open(WatchSpec.of(BLOBS, 0), plain::add);

        store.apply(100, new Command.Mutate(null, new Operation.Delete(BLOBS, false)));
        hub.advance();
        assertThat(fragments).as("fragments are read one at a time").hasSizeLessThan(2);
        for (boolean more = true; more; ) more = hub.advance();

        List<WatchEvents> parts =
                fragments.stream().map(WatchEvents.class::cast).toList();
        assertThat(parts.stream()
                        .flatMap(each -> each.events().stream())
                        .map(each -> requireNonNull(each.previous()).key()))
                .hasSize(KEYS)
                .isSorted()
                .doesNotHaveDuplicates();
        assertThat(parts).filteredOn(WatchEvents::last).containsExactly(parts.get(parts.size() - 1));
        assertThat(unsplit).hasSize(1);
        assertThat(((WatchMessage.Cancelled) unsplit.get(0)).code()).isEqualTo(ErrorCode.TOO_LARGE);
        assertThat(((WatchEvents) plain.get(0)).events()).hasSize(KEYS);
    }

    @Test
    void revisionOfVeryManyDeletes_reachesEachWatcherOnce() {
        Store many = Store.open(new InMemoryRevisionStore());
        int keys = 70_000;
        for (int i = 0; i < keys; i++)
            many.apply(i + 1, new Command.Mutate(null, Operation.Put.of(Bytes.utf8("blobs/" + i), Bytes.EMPTY)));
        WatchHub hub = new WatchHub(many, 6 << 20, 0);
        List<WatchEvents> all = new ArrayList<>();
        List<WatchEvents> other = new ArrayList<>();
        hub.open(new WatchSpec(BLOBS, 0, false, true, true, false, 1 << 20), each -> all.add((WatchEvents) each));
        hub.open(WatchSpec.of(KeyRange.prefix(Bytes.utf8("other")), 0), each -> other.add((WatchEvents) each));

        many.apply(keys + 1, new Command.Mutate(null, new Operation.Delete(BLOBS, false)));
        many.apply(keys + 2, new Command.Mutate(null, Operation.Put.of(Bytes.utf8("other"), Bytes.EMPTY)));
        for (boolean more = true; more; ) more = hub.advance();

        assertThat(all.stream().mapToInt(each -> each.events().size()).sum()).isEqualTo(keys);
        assertThat(all).allMatch(each -> each.bytes() <= 1 << 20);
        assertThat(other).extracting(WatchEvents::revision).containsExactly(many.revision());
    }

    @Test
    void readThatMeasuresFirst_givesTheSameResultOrExceedsItsMeter() {
        long before = store.revision();
        store.apply(100, command(1, Operation.Put.of(Bytes.utf8("blobs/10"), Bytes.utf8("short"))));
        Operation.Range three = Operation.Range.of(BLOBS).withLimit(3);

        for (Operation read : List.of(three, three.atRevision(before))) {
            long bytes = store.measure(read, ResultMeter.upTo(Long.MAX_VALUE)).bytes();
            ResultMeter exact = ResultMeter.loadingUpTo(bytes);
            ResultMeter tooSmall = ResultMeter.loadingUpTo(bytes - 1);
            assertThat(store.read(read, exact)).isEqualTo(store.read(read));
            store.read(read, tooSmall);
            assertThat(exact.exceeded()).isFalse();
            assertThat(tooSmall.exceeded()).isTrue();
        }
    }
}
