package io.mpreg.api.codec.mapping;

import io.mpreg.wire.json.JsonException;
import io.mpreg.wire.text.LogText;
import java.util.List;
import java.util.Map;

/** The check that a value with a discriminator is of the case as which it is read. */
final class CaseTags {

    private CaseTags() {}

    /**
     * Refuses a value whose discriminators name another class than the case of a model. An unknown
     * name is refused too, because it may be that of a case which a newer version has added.
     */
    static void check(Object tree, ClassModel model, MappingRules rules) {
        if (!(tree instanceof Map<?, ?> object)) {
            return;
        }
        for (Map.Entry<String, String> own : model.subtypes().tags().entrySet()) {
            Object tag = object.get(own.getKey());
            if (tag != null && !tag.equals(own.getValue())) {
                List<Class<?>> named = named(own.getKey(), tag, model, rules);
                if (named.stream().noneMatch(one -> areRelated(one, model.type()))) {
                    String reason =
                            "its '%s' is '%s', not '%s'"
                                    .formatted(
                                            own.getKey(),
                                            LogText.of(tag.toString()),
                                            own.getValue());
                    throw named.isEmpty()
                            ? new JsonException(reason)
                            : JsonException.otherCase(reason);
                }
            }
        }
    }

    /** Returns whether a discriminator names only cases beside those of a model. */
    static boolean namesOtherCase(Object tag, ClassModel model, MappingRules rules) {
        List<Class<?>> named = named(model.subtypes().key(), tag, model, rules);
        return !named.isEmpty() && named.stream().noneMatch(one -> areRelated(one, model.type()));
    }

    private static List<Class<?>> named(
            String key, Object tag, ClassModel model, MappingRules rules) {
        return GenericTypes.hierarchy(model.type()).stream()
                .filter(above -> !GenericTypes.isJdk(above))
                .map(above -> rules.model(above).subtypes())
                .filter(above -> above.key().equals(key))
                .flatMap(above -> above.named(tag.toString()).stream())
                .toList();
    }

    private static boolean areRelated(Class<?> one, Class<?> other) {
        return one.isAssignableFrom(other) || other.isAssignableFrom(one);
    }
}
