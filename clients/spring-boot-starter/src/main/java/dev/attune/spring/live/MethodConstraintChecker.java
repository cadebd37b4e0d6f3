package dev.attune.spring.live;

import dev.attune.spring.adapter.support.LibraryCalls;
import dev.attune.spring.dryrun.CodeSimulation;
import dev.attune.spring.dryrun.SpecialValue;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.objenesis.SpringObjenesis;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.validation.annotation.Validated;

/**
 * Checks a simulated call against the constraints of a {@code @Validated} bean's method. Custom constraints can use running beans, so their
 * values escape instead. Bean Validation is called by reflection, because its package is either javax or jakarta. Not thread-safe.
 */
final class MethodConstraintChecker {
    private static final Pattern BUILT_IN = Pattern.compile(
            "((javax|jakarta)\\.validation|org\\.hibernate\\.validator)\\.constraints\\.(?!.*Script).*");

    private final CodeSimulation simulation;
    private final Class<?> type;
    private final Method method;
    private final Object validator;
    private final boolean adaptsViolations;
    private final @Nullable Object constraints;

    MethodConstraintChecker(CodeSimulation simulation, Object interceptor, Class<?> type, Method method) {
        this.simulation = simulation;
        this.type = type;
        this.method = method;
        // Spring 6.0 wraps the validator in a supplier, and Spring 6.1 moves the supplier into an adapter.
        boolean hasAdapter = ReflectionUtils.findField(interceptor.getClass(), "validationAdapter") != null;
        Object held = LibraryCalls.readField(interceptor, hasAdapter ? "validationAdapter.validator" : "validator");
        this.validator = Objects.requireNonNull(held instanceof Supplier<?> supplier ? supplier.get() : held);
        this.adaptsViolations =
                hasAdapter && Objects.equals(LibraryCalls.readField(interceptor, "adaptViolations"), true);
        this.constraints = LibraryCalls.call(
                LibraryCalls.get(validator, "getConstraintsForClass", type),
                "getConstraintsForMethod",
                method.getName(),
                method.getParameterTypes());
    }

    void checkArguments(List<Object> arguments) {
        if (constraints == null) return;
        List<?> parameters = list(constraints, "getParameterDescriptors");
        @Nullable Object[] values = new Object[arguments.size()];
        for (int i = 0; i < values.length; i++)
            values[i] = export(parameters.get(i), arguments.get(i), method.getParameterTypes()[i]);
        if (Arrays.asList(values).contains(SpecialValue.UNKNOWN)
                || LibraryCalls.get(LibraryCalls.get(constraints, "getCrossParameterDescriptor"), "hasConstraints")
                        .equals(true)) arguments.forEach(simulation::forget);
        else validate("validateParameters", values);
    }

    void checkResult(Object result) {
        if (constraints == null || method.getReturnType() == void.class) return;
        Object value =
                export(LibraryCalls.get(constraints, "getReturnValueDescriptor"), result, method.getReturnType());
        if (value == SpecialValue.UNKNOWN) simulation.forget(result);
        else validate("validateReturnValue", value);
    }

    /** Returns the value for the validator: null if it has no constraints, and the unknown value if it cannot be checked. */
    private @Nullable Object export(Object element, Object value, Class<?> declared) {
        List<Object> elements = listWithTypeArguments(element).toList();
        List<String> annotations = elements.stream()
                .flatMap(each -> list(each, "getConstraintDescriptors").stream())
                .map(each -> ((Annotation) LibraryCalls.get(each, "getAnnotation"))
                        .annotationType()
                        .getName())
                .toList();
        if (elements.stream()
                        .anyMatch(each -> LibraryCalls.get(each, "isCascaded").equals(true))
                || !annotations.stream().allMatch(BUILT_IN.asMatchPredicate())) return SpecialValue.UNKNOWN;
        return annotations.isEmpty() ? null : simulation.export(value, declared);
    }

    private static Stream<Object> listWithTypeArguments(Object element) {
        return Stream.concat(
                Stream.of(element),
                list(element, "getConstrainedContainerElementTypes").stream()
                        .flatMap(MethodConstraintChecker::listWithTypeArguments));
    }

    private static List<?> list(Object descriptor, String getter) {
        return List.copyOf((Collection<?>) LibraryCalls.get(descriptor, getter));
    }

    private void validate(String operation, @Nullable Object value) {
        Validated validated = AnnotationUtils.findAnnotation(method, Validated.class);
        if (validated == null) validated = AnnotationUtils.findAnnotation(type, Validated.class);
        // The validator needs an instance only for its class, so no constructor runs.
        Set<?> violations = (Set<?>) LibraryCalls.get(
                LibraryCalls.get(validator, "forExecutables"),
                operation,
                new SpringObjenesis().newInstance(type),
                method,
                value,
                validated == null ? new Class<?>[0] : validated.value());
        if (violations.isEmpty()) return;
        String api = ClassUtils.getMethod(validator.getClass(), "forExecutables")
                .getReturnType()
                .getPackageName();
        String exception = adaptsViolations
                ? "org.springframework.validation.method.MethodValidationException"
                : api.replace("executable", "ConstraintViolationException");
        throw CodeSimulation.createException(
                ClassUtils.resolveClassName(exception, type.getClassLoader()).asSubclass(Throwable.class),
                violations.stream()
                        .map(each ->
                                LibraryCalls.get(each, "getPropertyPath") + ": " + LibraryCalls.get(each, "getMessage"))
                        .sorted()
                        .collect(Collectors.joining(", ")));
    }
}
