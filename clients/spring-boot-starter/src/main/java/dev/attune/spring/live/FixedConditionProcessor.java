package dev.attune.spring.live;

import dev.attune.spring.source.PropertyView;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import javax.lang.model.element.Modifier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotContribution;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionEvaluationReport;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.javapoet.CodeBlock;
import org.springframework.javapoet.MethodSpec;

/** Generates the code that registers a {@link FixedConditionStep} with the conditions that ahead-of-time processing has decided. */
final class FixedConditionProcessor implements BeanFactoryInitializationAotProcessor {
    /** Created by Spring. */
    FixedConditionProcessor() {}

    @Override
    public @Nullable BeanFactoryInitializationAotContribution processAheadOfTime(
            ConfigurableListableBeanFactory factory) {
        if (factory.getBeanNamesForType(ReleaseSwitch.class, false, false).length == 0) return null;
        Set<FixedCondition> conditions = findConditions(factory);
        return (context, code) -> code.addInitializer(code.getMethods()
                .add("registerAttuneConditions", method -> generate(method, conditions))
                .toMethodReference());
    }

    private static Set<FixedCondition> findConditions(ConfigurableListableBeanFactory factory) {
        PropertyView values = new PropertyView(
                factory.getBean(ConfigurableApplicationContext.ENVIRONMENT_BEAN_NAME, ConfigurableEnvironment.class));
        Set<FixedCondition> found = new LinkedHashSet<>();
        ConditionEvaluationReport.get(factory).getConditionAndOutcomesBySource().forEach((name, outcomes) -> {
            if (ConditionalSource.stream(outcomes)
                    .anyMatch(each ->
                            each.getCondition().getClass().getSimpleName().equals("OnThreadingCondition")))
                found.add(FixedCondition.decide(
                        "virtual threads", List.of("${spring.threads.virtual.enabled}"), "true", false, values));
            // No value turns on a source that another condition rules out.
            if (ConditionalSource.stream(outcomes)
                    .allMatch(each -> each.getOutcome().isMatch() || ConditionalSource.isOnProperties(each)))
                ConditionalSource.find(name, outcomes, factory.getBeanClassLoader())
                        .ifPresent(source -> addConditions(source, values, found));
        });
        return found;
    }

    private static void addConditions(ConditionalSource source, PropertyView values, Set<FixedCondition> found) {
        for (MergedAnnotation<?> each : MergedAnnotations.from(source.element())) {
            List<String> texts = ConditionalSource.listKeys(each).stream()
                    .map(key -> "${" + key + "}")
                    .toList();
            if (!texts.isEmpty())
                found.add(FixedCondition.decide(
                        source.name(),
                        texts,
                        each.getValue("havingValue").orElse("").toString(),
                        each.getBoolean("matchIfMissing"),
                        values));
            else if (each.getType() == ConditionalOnExpression.class)
                found.add(FixedCondition.decide(
                        source.name(), List.of(each.getString("value")), FixedCondition.EXPRESSION, false, values));
        }
    }

    private static void generate(MethodSpec.Builder method, Set<FixedCondition> conditions) {
        method.addModifiers(Modifier.PRIVATE).addParameter(DefaultListableBeanFactory.class, "beanFactory");
        method.addStatement("$T<$T> all = new $T<>()", List.class, FixedCondition.class, ArrayList.class);
        for (FixedCondition each : conditions)
            method.addStatement(
                    "all.add(new $T($S, $T.of($L), $S, $L, $L))",
                    FixedCondition.class,
                    each.source(),
                    List.class,
                    each.texts().stream().map(text -> CodeBlock.of("$S", text)).collect(CodeBlock.joining(", ")),
                    each.havingValue(),
                    each.matchIfMissing(),
                    each.atBuild());
        method.addStatement(
                "beanFactory.registerSingleton($S, new $T(all))", FixedConditionStep.BEAN, FixedConditionStep.class);
    }
}
