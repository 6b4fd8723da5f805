package io.mpreg.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Product code reads every member of every annotation. */
class EveryMemberIsReadTest {

    private final JavaClasses classes =
            new ClassFileImporter()
                    .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                    .importPackages("io.mpreg.api", "io.mpreg.client");

    @Test
    void everyMemberOfEveryAnnotationIsRead() {
        Set<String> read = new TreeSet<>();
        Set<String> unread = new TreeSet<>();
        for (JavaClass annotation : classes) {
            if (annotation.isAnnotation()) {
                for (JavaMethod member : annotation.getMethods()) {
                    (isRead(member) ? read : unread)
                            .add(annotation.getSimpleName() + "." + member.getName());
                }
            }
        }
        assertThat(unread).isEmpty();
        assertThat(read).contains("MpregSubscribe.keyHeader", "MpregConsumer.concurrency");
    }

    private static boolean isRead(JavaMethod member) {
        return !member.getAccessesToSelf().isEmpty();
    }
}
