package dev.attune.http.memory;

import java.util.AbstractList;
import java.util.List;
import java.util.function.Function;

/** Converts the elements of a list on each access, so that a converted element exists only while it is encoded. */
public final class MappedList {
    private MappedList() {}

    public static <T, R> List<R> of(List<T> source, Function<T, R> convert) {
        return new AbstractList<>() {
            @Override
            public R get(int index) {
                return convert.apply(source.get(index));
            }

            @Override
            public int size() {
                return source.size();
            }
        };
    }
}
