package dev.attune.http;

/** A group of routes that is added to the table at startup. Other modules provide theirs as services of this type. */
@FunctionalInterface
public interface Routes {
    void mount(RouteTable table);
}
