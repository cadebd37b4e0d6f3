package dev.attune.spring.live;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import org.springframework.asm.Type;
import org.springframework.boot.context.event.SpringApplicationEvent;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Scope;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;

/** Decides which methods Spring or a library calls at startup. A callback counts unless its type is known to serve requests. */
final class StartupMethods {
    private static final Pattern STARTUP_INTERFACE = Pattern.compile(
            "org\\.springframework\\..*(Configurer|Customizer|Runner|Aware|Initializing\\w+|Lifecycle|FactoryBean)");
    private static final Pattern STARTUP_EVENT = Pattern.compile(
            "org\\.springframework\\..*(Initialized|Started|Registered|AvailabilityChange|Application)Event");
    private static final Pattern SETUP_TYPE =
            Pattern.compile(".*(Configurer|Customizer|Runner|Initializer|PostProcessor)");
    private static final Pattern REQUEST_TYPE = Pattern.compile(
            ".*(Filter|FilterFunction|Interceptor|InterceptorAdapter|Handler|HandlerFunction|Servlet|Advice|Resolver|Converter"
                    + "|Indicator|Listener\\w*|Validator|[sS]erializer|Decoder|Encoder|Job|JobBean|Service|ServiceImpl|Api|Facade"
                    + "|ImplBase|EntryPoint|LoadBalancer|Auth\\w+(Manager|Provider)|Closeable|DisposableBean|ComponentAdapter)");
    private static final Pattern SETUP_METHOD = Pattern.compile("init\\w*|\\w+Initialized|prepareStart|getOrder");

    private StartupMethods() {}

    static String signatureOf(Method method) {
        return method.getName() + Type.getMethodDescriptor(method);
    }

    /** Returns whether Spring is certain to call a method of a singleton at startup. */
    static boolean runsAtStartup(Method method) {
        if (AnnotatedElementUtils.hasAnnotation(method, Bean.class))
            return !AnnotatedElementUtils.hasAnnotation(method, Scope.class);
        return listEvents(method).stream()
                        .anyMatch(event -> SpringApplicationEvent.class.isAssignableFrom(event)
                                || event == ContextRefreshedEvent.class)
                || hasAnnotation(method, "PostConstruct", "Autowired", "Inject", "Resource")
                || ClassUtils.getAllInterfacesForClassAsSet(method.getDeclaringClass()).stream()
                        .anyMatch(each ->
                                STARTUP_INTERFACE.matcher(each.getName()).matches()
                                        && ClassUtils.hasMethod(each, method));
    }

    /** Returns whether a method may run only once, although its bean is created again. */
    static boolean mayRunOnce(Method method) {
        return runsAtStartup(method)
                || hasAnnotation(method, "Cacheable")
                || (!method.isBridge()
                        && listEvents(method).stream()
                                .anyMatch(each ->
                                        STARTUP_EVENT.matcher(each.getName()).matches()));
    }

    static boolean isInitMethod(Method method) {
        return method.getName().equals("afterPropertiesSet") || hasAnnotation(method, "PostConstruct");
    }

    static boolean isInjectionMethod(Method method) {
        return hasAnnotation(method, "Autowired", "Inject", "Resource", "Value") && !hasAnnotation(method, "Bean");
    }

    /** Returns whether a library uses an object of this class only to set something up. */
    static boolean isSetupType(Class<?> type) {
        return ApplicationClasses.listSupertypes(type).stream()
                .anyMatch(each ->
                        each.isInterface() && SETUP_TYPE.matcher(each.getName()).matches());
    }

    /** Returns whether a method of a library's type is called for each request, message or job. */
    static boolean servesRequests(String type, String method) {
        return REQUEST_TYPE.matcher(type).matches()
                && !SETUP_METHOD.matcher(method).matches();
    }

    private static List<Class<?>> listEvents(Method method) {
        List<Class<?>> events = new ArrayList<>(List.of(method.getParameterTypes()));
        EventListener listener = AnnotatedElementUtils.findMergedAnnotation(method, EventListener.class);
        if (listener != null) events.addAll(List.of(listener.classes()));
        return events;
    }

    /** Matches by simple name, because the package is javax or jakarta. */
    private static boolean hasAnnotation(Method method, String... names) {
        return Arrays.stream(method.getAnnotations())
                .anyMatch(each -> List.of(names).contains(each.annotationType().getSimpleName()));
    }
}
