package dev.attune.spring.live;

import java.lang.reflect.AnnotatedElement;
import java.util.List;
import java.util.Set;

/**
 * How conditions make the beans of the next start differ from the running beans.
 *
 * @param switched the names of the classes and {@code @Bean} methods whose condition has a different outcome
 * @param turnedOn the classes and {@code @Bean} methods that certainly get a bean
 * @param turnedOff the beans that are certainly missing
 * @param uncertain the beans that may be missing
 * @param mayAdd whether the next start may have beans that are not running
 */
record BeanSetChange(
        List<String> switched,
        List<AnnotatedElement> turnedOn,
        Set<String> turnedOff,
        Set<String> uncertain,
        boolean mayAdd) {
    static final BeanSetChange NONE = new BeanSetChange(List.of(), List.of(), Set.of(), Set.of(), false);
}
