package dev.attune.spring.live;

import dev.attune.spring.adapter.support.LibraryCalls;
import dev.attune.spring.dryrun.CallAdvice;
import dev.attune.spring.dryrun.CodeSimulation;
import dev.attune.spring.dryrun.SpecialValue;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.Advisor;
import org.springframework.aop.PointcutAdvisor;
import org.springframework.aop.framework.AbstractAdvisingBeanPostProcessor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.autoproxy.AbstractAdvisorAutoProxyCreator;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanFactory;

/**
 * Simulates the Spring AOP proxy of one bean. It evaluates method validation. The values that pass through any other advice escape, so a
 * change to them is unverified. Not thread-safe.
 */
final class ProxySimulator implements CallAdvice {
    // These interceptors call the method on the same thread, and do not hide its exception.
    private static final Pattern PROCEEDING = Pattern.compile(
            "org\\.springframework\\..*\\.(Transaction|Cache|MethodValidation|PersistenceExceptionTranslation|ExposeInvocation)Interceptor");

    private final CodeSimulation simulation;
    private final Object target;
    private final List<Advisor> advisors;

    ProxySimulator(CodeSimulation simulation, Object target, List<Advisor> advisors) {
        this.simulation = simulation;
        this.target = target;
        this.advisors = advisors;
    }

    static boolean proceeds(Advisor advisor) {
        return PROCEEDING.matcher(advisor.getAdvice().getClass().getName()).matches();
    }

    /** Returns the advisors of a running singleton, or those that Spring would apply to a new instance of any other bean. */
    static List<Advisor> findAdvisors(ConfigurableListableBeanFactory factory, String bean, Class<?> type) {
        List<Advisor> found = new ArrayList<>();
        Object running = factory.getSingleton(bean);
        for (Object each = running; each instanceof Advised proxy; each = AopProxyUtils.getSingletonTarget(each))
            found.addAll(List.of(proxy.getAdvisors()));
        if (running != null) return found;
        for (BeanPostProcessor each : ((AbstractBeanFactory) factory).getBeanPostProcessors()) {
            if (each instanceof AbstractAdvisorAutoProxyCreator)
                for (Object advisor : (List<?>) LibraryCalls.get(each, "findEligibleAdvisors", type, bean))
                    found.add((Advisor) advisor);
            if (each instanceof AbstractAdvisingBeanPostProcessor
                    && LibraryCalls.readField(each, "advisor") instanceof Advisor advisor
                    && AopUtils.canApply(advisor, type)) found.add(advisor);
        }
        return found;
    }

    @Override
    public @Nullable Object invoke(Method called, List<Object> arguments) {
        Class<?> type = CodeSimulation.typeOf(target);
        Method method = AopUtils.getMostSpecificMethod(called, type);
        List<Advisor> applied = advisors.stream()
                .filter(each -> !(each instanceof PointcutAdvisor advisor)
                        || advisor.getPointcut().getMethodMatcher().matches(method, type))
                .toList();
        if (Modifier.isFinal(method.getModifiers()) || !applied.stream().allMatch(ProxySimulator::proceeds))
            return null;
        List<MethodConstraintChecker> checkers = new ArrayList<>();
        List<Object> escaping = new ArrayList<>();
        for (Advisor each : applied) {
            String name = each.getAdvice().getClass().getSimpleName();
            if (name.startsWith("MethodValidation"))
                checkers.add(new MethodConstraintChecker(simulation, each.getAdvice(), type, method));
            else if (!name.startsWith("ExposeInvocation")) escaping.add(name + " " + method);
            // The expression of a cache key can read the bean.
            if (name.startsWith("Cache")) escaping.add(target);
        }
        checkers.forEach(each -> each.checkArguments(arguments));
        Object result = SpecialValue.NULL;
        try {
            result = simulation.invoke(target, called, arguments);
            for (MethodConstraintChecker each : checkers) each.checkResult(result);
            return result;
        } finally {
            // The values escape last, so that the method itself is simulated with known values.
            if (!escaping.isEmpty())
                Stream.of(escaping, arguments, List.of(result))
                        .flatMap(List::stream)
                        .forEach(simulation::forget);
        }
    }
}
