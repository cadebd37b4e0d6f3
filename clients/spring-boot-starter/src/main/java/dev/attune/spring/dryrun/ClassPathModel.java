package dev.attune.spring.dryrun;

import java.io.FileNotFoundException;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.ResourceLoader;
import org.springframework.util.ClassUtils;

/** Knows which classes and resources are missing from the class path. It initializes no class and reads no resource. */
final class ClassPathModel implements CallModel {
    private static final Pattern OPENING = Pattern.compile("get(InputStream|ContentAs\\w+|File|URL|URI)|contentLength");

    private final Class<?> caller;

    ClassPathModel(Class<?> caller) {
        this.caller = caller;
    }

    @Override
    public @Nullable Object call(Class<?> owner, String method, List<Object> arguments) {
        if (arguments.isEmpty() || arguments.size() > 2) return null;
        if (arguments.get(0) instanceof ClassPathResource resource && owner.isInstance(resource)) {
            if (method.equals("exists")) return ValueTypes.fromReal(resource.exists(), boolean.class);
            if (OPENING.matcher(method).matches() && !resource.exists())
                throw new SimulatedException(FileNotFoundException.class, resource + " does not exist");
        }
        ClassLoader loader = caller.getClassLoader();
        if (loader == null || !(arguments.get(arguments.size() - 1) instanceof String name)) return null;
        if (owner == Class.class
                && method.equals("forName")
                && arguments.size() == 1
                && !ClassUtils.isPresent(name, loader))
            throw new SimulatedException(ClassNotFoundException.class, name);
        if (owner == Class.class
                && method.startsWith("getResource")
                && name.startsWith("/")
                && loader.getResource(name.substring(1)) == null) return SpecialValue.NULL;
        if (owner == ClassPathResource.class
                && method.equals("<init>")
                && SimulatedHeap.typeOf(arguments.get(0)) == owner) return new ClassPathResource(name, loader);
        if (ResourceLoader.class.isAssignableFrom(owner)
                && method.equals("getResource")
                && name.startsWith(ResourceLoader.CLASSPATH_URL_PREFIX))
            return new ClassPathResource(name.substring(ResourceLoader.CLASSPATH_URL_PREFIX.length()), loader);
        return null;
    }
}
