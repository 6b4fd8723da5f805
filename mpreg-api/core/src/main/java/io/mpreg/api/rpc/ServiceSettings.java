package io.mpreg.api.rpc;

import io.mpreg.api.MpregRequestException;
import io.mpreg.wire.DurationText;
import io.mpreg.wire.name.TopicGrammar;
import io.mpreg.wire.name.VersionConstraint;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The effective {@link MpregService} settings of a proxy.
 *
 * @param prefix the prefix of the function names
 * @param version the version constraint
 * @param timeout the timeout of a call
 * @param resources the resources that providers must have
 * @param byName whether arguments are passed by name
 */
record ServiceSettings(
        String prefix,
        String version,
        Optional<Duration> timeout,
        List<String> resources,
        boolean byName) {

    /**
     * Merges the settings: the injection point overrides the interface, which overrides the
     * defaults.
     */
    static ServiceSettings of(
            Class<?> api, @Nullable MpregService wanted, MpregServices.Source annotations) {
        MpregService declared = annotations.read(api, MpregService.class);
        String timeout =
                first(text(wanted, MpregService::timeout), text(declared, MpregService::timeout));
        String prefix =
                first(text(wanted, MpregService::value), text(declared, MpregService::value));
        String version =
                first(text(wanted, MpregService::version), text(declared, MpregService::version));
        VersionConstraint.parse("version", version);
        if (!prefix.isEmpty()) {
            TopicGrammar.checkTopic(prefix);
        }
        return new ServiceSettings(
                prefix.isEmpty() ? named(api) : prefix,
                version,
                timeout.isEmpty() ? Optional.empty() : Optional.of(duration(timeout)),
                resources(wanted, declared),
                (wanted != null && wanted.byName()) || (declared != null && declared.byName()));
    }

    private static String text(
            @Nullable MpregService annotation,
            java.util.function.Function<MpregService, String> member) {
        return annotation == null ? "" : member.apply(annotation);
    }

    private static String first(String wanted, String declared) {
        return wanted.isEmpty() ? declared : wanted;
    }

    private static List<String> resources(
            @Nullable MpregService wanted, @Nullable MpregService declared) {
        if (wanted != null && wanted.resources().length > 0) {
            return List.of(wanted.resources());
        }
        return declared == null ? List.of() : List.of(declared.resources());
    }

    private static Duration duration(String text) {
        return DurationText.parse(text)
                .orElseThrow(
                        () ->
                                MpregRequestException.field(
                                        "timeout",
                                        "'"
                                                + text
                                                + "' should be a duration such as 500ms or 30s"));
    }

    private static String named(Class<?> api) {
        String name = api.getSimpleName();
        return name.substring(0, 1).toLowerCase(Locale.ROOT) + name.substring(1);
    }
}
