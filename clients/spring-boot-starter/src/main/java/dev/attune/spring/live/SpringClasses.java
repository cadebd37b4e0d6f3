package dev.attune.spring.live;

/** Distinguishes Spring's own classes from those of the application. Internal. */
public final class SpringClasses {
    private SpringClasses() {}

    /** Returns whether a class belongs to Spring. Sample applications such as Petclinic share its package prefix. */
    public static boolean includes(String className) {
        return className.startsWith("org.springframework.") && !className.startsWith("org.springframework.samples.");
    }
}
