package dev.attune.spring.live;

import dev.attune.spring.bind.PropertiesBean;
import dev.attune.spring.live.CallWalker.Accesses;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.asm.Type;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** The application's methods that run at startup or at first use, each with all that it accesses. Not thread-safe. */
final class StartupCode {
    static final String TARGET_PREFIX = "scopedTarget.";

    /** What makes a method run again. */
    enum Rerun {
        NEVER,
        /** Its refresh-scoped bean is recreated. */
        ON_REFRESH,
        /** Its refresh-scoped bean is recreated, or its properties bean is bound again. */
        ON_REBIND
    }

    /** @param bean the bean for which the method runs; empty for static state */
    record EntryMethod(String bean, Class<?> type, String signature, Rerun rerun, Accesses accesses) {
        String name() {
            return signature.substring(0, signature.indexOf('('));
        }

        String describe() {
            String simple = type.isAnonymousClass() ? ClassUtils.getShortName(type) : type.getSimpleName();
            if (name().equals("<clinit>")) return simple;
            return name().equals("<init>") ? "the constructor of " + simple : simple + "." + name() + "()";
        }
    }

    private final ConfigurableListableBeanFactory factory;
    private final ApplicationClasses classes;
    private final Map<String, Class<?>> beans = new LinkedHashMap<>();
    private final Map<String, List<Class<?>>> implementations = new HashMap<>();
    private final Set<Class<?>> refreshScoped = new HashSet<>();
    private final List<EntryMethod> methods = new ArrayList<>();
    private final Map<String, String> expressions = new TreeMap<>();

    /** @param checkpoint throws to cancel the search */
    StartupCode(ConfigurableListableBeanFactory factory, ApplicationClasses classes, Runnable checkpoint) {
        this.factory = factory;
        this.classes = classes;
        for (String name : factory.getBeanDefinitionNames())
            if (isLongLived(name)) beans.put(name, typeOf(factory, name));
        beans.forEach((name, type) -> {
            if (!classes.contains(type)) return;
            for (Class<?> each : ApplicationClasses.listSupertypes(type)) {
                implementations
                        .computeIfAbsent(Type.getInternalName(each), none -> new ArrayList<>())
                        .add(type);
                if (name.startsWith(TARGET_PREFIX)) refreshScoped.add(each);
            }
        });
        beans.forEach((name, type) -> {
            checkpoint.run();
            addBean(name, type);
        });
        addStaticState(beans.values(), checkpoint);
    }

    List<EntryMethod> methods() {
        return methods;
    }

    /** Returns the SpEL expressions in the classes of the beans, each with the name of such a bean. */
    Map<String, String> expressions() {
        return expressions;
    }

    /** Returns the class behind a bean's proxies, without creating the bean. */
    static Class<?> typeOf(ConfigurableListableBeanFactory factory, String name) {
        Object singleton = factory.containsSingleton(name) ? factory.getSingleton(name) : null;
        return ClassUtils.getUserClass(
                singleton != null
                        ? AopProxyUtils.ultimateTargetClass(singleton)
                        : Objects.requireNonNullElse(factory.getType(name, false), Object.class));
    }

    private boolean isLongLived(String name) {
        if (factory.containsBeanDefinition(TARGET_PREFIX + name)) return false;
        return factory.containsSingleton(name)
                || "refresh".equals(factory.getBeanDefinition(name).getScope())
                || Arrays.stream(factory.getDependentBeans(name)).anyMatch(factory::containsSingleton);
    }

    private void addBean(String name, Class<?> type) {
        BeanDefinition definition = factory.getMergedBeanDefinition(name);
        Method creator = PropertiesBean.factoryMethodOf(definition);
        if (creator != null && classes.contains(creator.getDeclaringClass()))
            add(
                    name,
                    creator.getDeclaringClass(),
                    StartupMethods.signatureOf(creator),
                    StartupMethods.isSetupType(type) ? Rerun.NEVER : Rerun.ON_REFRESH);
        if (!classes.contains(type)) return;
        Map<String, Rerun> entries = new TreeMap<>();
        Set<String> callbacks = new HashSet<>();
        for (Class<?> each : ApplicationClasses.listSupertypes(type)) {
            classes.read(each).expressions().forEach(expression -> expressions.put(expression, name));
            classes.read(each).methods().forEach((signature, body) -> {
                if (signature.startsWith("<init>") ? each == type : body.storesInInstance())
                    entries.put(signature, Rerun.ON_REFRESH);
                // A main method with a loop does the work of a console application.
                if (signature.startsWith("main(") && !body.hasLoop()) entries.put(signature, Rerun.NEVER);
            });
            callbacks.addAll(listCallbacks(each));
        }
        for (Method method :
                ReflectionUtils.getUniqueDeclaredMethods(type, each -> classes.contains(each.getDeclaringClass()))) {
            String signature = StartupMethods.signatureOf(method);
            if (StartupMethods.isInitMethod(method)) entries.put(signature, Rerun.ON_REBIND);
            else if (StartupMethods.isInjectionMethod(method)
                    || method.getName().equals(definition.getInitMethodName()))
                entries.put(signature, Rerun.ON_REFRESH);
            // A @Bean method is added with its own bean, if that exists.
            else if (!method.isAnnotationPresent(Bean.class) && StartupMethods.mayRunOnce(method))
                entries.put(signature, Rerun.NEVER);
        }
        callbacks.remove("afterPropertiesSet()V");
        callbacks.forEach(signature -> entries.put(signature, Rerun.NEVER));
        entries.forEach((signature, rerun) -> add(name, type, signature, rerun));
    }

    /** Returns the methods of a supertype that a library may call at startup. The application's own calls are followed instead. */
    private List<String> listCallbacks(Class<?> supertype) {
        boolean general =
                supertype.getName().startsWith("java.") && supertype != Runnable.class && supertype != Callable.class;
        if (general || classes.contains(supertype)) return List.of();
        return Arrays.stream(supertype.getDeclaredMethods())
                .filter(each -> !ReflectionUtils.isObjectMethod(each)
                        && !StartupMethods.servesRequests(supertype.getName(), each.getName()))
                .map(StartupMethods::signatureOf)
                .toList();
    }

    /** Adds the methods that fill static fields, in all classes that the beans can reach. */
    private void addStaticState(Collection<Class<?>> beanTypes, Runnable checkpoint) {
        Set<Class<?>> seen = new HashSet<>();
        List<Class<?>> reached = new ArrayList<>();
        for (Class<?> each : beanTypes) if (seen.add(each)) reached.add(each);
        for (int i = 0; i < reached.size(); i++) {
            checkpoint.run();
            Class<?> type = reached.get(i);
            classes.read(type).methods().forEach((signature, body) -> {
                if (signature.startsWith("<clinit>") || body.storesInClass()) add("", type, signature, Rerun.NEVER);
                for (MethodBody.Instruction each : body.instructions())
                    classes.find(each.owner).filter(seen::add).ifPresent(reached::add);
            });
        }
    }

    private void add(String bean, Class<?> type, String signature, Rerun rerun) {
        boolean outlivesRefresh = rerun == Rerun.NEVER || !bean.startsWith(TARGET_PREFIX);
        Accesses found = new CallWalker(
                        classes,
                        owner -> findImplementations(bean, owner),
                        each -> outlivesRefresh && refreshScoped.contains(each))
                .walk(type, signature);
        if (found.reads().size()
                        + found.dereferenced().size()
                        + found.calledTypes().size()
                        + found.exposed().size()
                > 0) methods.add(new EntryMethod(bean, type, signature, rerun, found));
    }

    /** Too many beans implement a type such as {@code Supplier}, so only those that were injected count. */
    private List<Class<?>> findImplementations(String caller, String owner) {
        List<Class<?>> all = implementations.getOrDefault(owner, List.of());
        if (all.isEmpty() || classes.find(owner).isPresent()) return all;
        List<Class<?>> injected = new ArrayList<>();
        for (String name : listInjected(caller)) {
            Class<?> type = beans.getOrDefault(name, beans.get(TARGET_PREFIX + name));
            if (type != null && all.contains(type)) injected.add(type);
        }
        return injected;
    }

    /** Returns the beans that were injected into a bean, or into the configuration class that creates it. */
    List<String> listInjected(String bean) {
        if (bean.isEmpty()) return List.of();
        List<String> names = new ArrayList<>(List.of(factory.getDependenciesForBean(bean)));
        String configuration = factory.getMergedBeanDefinition(bean).getFactoryBeanName();
        if (configuration != null) {
            names.addAll(List.of(factory.getDependenciesForBean(configuration)));
            names.addAll(List.of(factory.getDependenciesForBean(TARGET_PREFIX + configuration)));
        }
        return names;
    }
}
