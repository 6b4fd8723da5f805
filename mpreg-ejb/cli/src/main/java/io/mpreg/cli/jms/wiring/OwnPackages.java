package io.mpreg.cli.jms.wiring;

import io.mpreg.cli.jms.archive.Application;
import io.mpreg.cli.jms.archive.ClassSummary;
import io.mpreg.cli.jms.archive.ClassSummary.Trait;
import io.mpreg.cli.jms.declaration.Bean;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The classes that an application's makers wrote: those outside its libraries, its beans, and the
 * classes of libraries whose packages begin with the same two segments, such as {@code com.acme}.
 */
final class OwnPackages {
    private final Application application;
    private final List<ClassSummary> classes;

    OwnPackages(Application application, List<Listener> listeners) {
        this.application = application;
        Set<String> makers =
                Stream.concat(
                                application.modules().stream()
                                        .flatMap(module -> module.ownClasses().stream()),
                                listeners.stream()
                                        .map(listener -> listener.bean().get(Bean.Fact.CLASS))
                                        .flatMap(name -> application.find(name).stream()))
                        .map(OwnPackages::maker)
                        .collect(Collectors.toSet());
        this.classes =
                application.modules().stream()
                        .flatMap(module -> module.classes().stream())
                        .filter(type -> makers.contains(maker(type)))
                        .toList();
    }

    /* Below these two, the third segment names the maker. */
    private static String maker(ClassSummary type) {
        return type.packageName()
                .replaceFirst("^((\\w+\\.(github|apache)|[^.]+)\\.[^.]+)\\..*", "$1");
    }

    /** Returns the classes that have a trait. */
    List<ClassSummary> with(Trait trait) {
        return classes.stream().filter(type -> type.traits().contains(trait)).toList();
    }

    /** Returns patterns for the packages that may have serializable classes. */
    String objectFilter() {
        return classes.stream()
                .filter(this::maySerialize)
                .map(type -> type.packageName().isEmpty() ? type.name() : type.packageName() + ".*")
                .filter(pattern -> pattern.matches("[\\p{L}\\p{N}_$.]+\\*?"))
                .distinct()
                .sorted()
                .collect(Collectors.joining(";"));
    }

    private boolean maySerialize(ClassSummary type) {
        return application.hierarchy(type.name()).stream()
                .anyMatch(
                        name ->
                                name.matches(
                                        "java\\.(io\\.(Serial|External)izable|lang\\.(Enum|Number|\\w*Exception)|util\\.\\w*(List|Map|Set|Date|Object))"));
    }
}
