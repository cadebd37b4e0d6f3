package dev.attune.spring.live;

import dev.attune.spring.bind.PropertiesBean;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.util.ReflectionUtils;

/**
 * The bean that receives the value of a key, and the members through which it does.
 *
 * @param members the fields and setters of the value; empty if it can be anywhere in the bean
 * @param parents the fields that lead to the nested object that has these members
 */
record ValueHolder(String bean, Class<?> type, Update update, List<Member> members, List<Field> parents) {
    /** How a release updates the bean, unless it is refresh-scoped. */
    enum Update {
        INJECT,
        SET,
        SET_AND_INITIALIZE,
        REPLACE
    }

    static ValueHolder ofBean(String bean, Class<?> type) {
        return new ValueHolder(bean, type, Update.SET, List.of(), List.of());
    }

    static ValueHolder ofValue(String bean, Class<?> type, ValueInjectionPoint point) {
        return new ValueHolder(
                bean, type, Update.INJECT, point.settable() ? List.of(point.member()) : List.of(), List.of());
    }

    static ValueHolder ofProperty(PropertiesBean bean, ConfigurationPropertyName key) {
        List<Field> parents = new ArrayList<>();
        int level = bean.prefix().getNumberOfElements();
        List<Member> members = findMembers(bean.type(), key, level);
        while (!members.isEmpty() && members.get(0) instanceof Field field && isMutablePart(field.getType())) {
            List<Member> nested = findMembers(field.getType(), key, ++level);
            if (nested.isEmpty()) break;
            parents.add(field);
            members = nested;
        }
        Update update = bean.isValueObject()
                ? Update.REPLACE
                : bean.isAnnotatedClass() ? Update.SET_AND_INITIALIZE : Update.SET;
        return new ValueHolder(bean.name(), bean.type(), update, members, List.copyOf(parents));
    }

    private static boolean isMutablePart(Class<?> type) {
        return type.getClassLoader() != null
                && Arrays.stream(type.getDeclaredConstructors()).anyMatch(each -> each.getParameterCount() == 0);
    }

    private static List<Member> findMembers(Class<?> type, ConfigurationPropertyName key, int level) {
        if (level >= key.getNumberOfElements()) return List.of();
        String property = key.getElement(level, ConfigurationPropertyName.Form.UNIFORM);
        List<Member> found = new ArrayList<>();
        ReflectionUtils.doWithFields(type, found::add, each -> isNamed(each, property));
        for (Method each : ReflectionUtils.getAllDeclaredMethods(type))
            if (isNamed(each, "set" + property)) found.add(each);
        return List.copyOf(found);
    }

    private static boolean isNamed(Member member, String name) {
        return member.getName().replace("_", "").equalsIgnoreCase(name);
    }
}
