package io.mpreg.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.mpreg.ReleasedClasses;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.api.cache.RegionSpec;
import io.mpreg.api.cache.WarmOptions;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.queue.RedriveSpec;
import io.mpreg.api.queue.Refusal;
import io.mpreg.api.route.RoutePolicy;
import io.mpreg.api.rpc.Cacheability;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.EventDependency;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SubscriptionSpec;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** An option that nothing reads cannot act. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class EveryOptionIsUsedTest {

    /* Not static: the classes would fill a third of the heap of all later tests. */
    private final JavaClasses classes =
            new ClassFileImporter()
                    .withImportOption(new ReleasedClasses())
                    .importPackages("io.mpreg");

    @Test
    void theEnginesReadEachComponentOfAnOptionRecord() {
        List<String> unread =
                Stream.of(
                                QueueSpec.class,
                                QueueBinding.class,
                                QueueMessage.class,
                                ConsumerSpec.class,
                                RedriveSpec.class,
                                Publication.class,
                                SubscriptionSpec.class,
                                FunctionSpec.class,
                                Cacheability.class,
                                RpcRequest.class,
                                Command.class,
                                EventDependency.class,
                                RegionSpec.class,
                                PutOptions.class,
                                Refusal.class,
                                RoutePolicy.class)
                        .flatMap(type -> Stream.of(type.getRecordComponents()))
                        .filter(component -> !isReadByAnEngine(component))
                        .map(c -> c.getDeclaringRecord().getSimpleName() + "." + c.getName())
                        .toList();
        assertEquals(List.of(), unread);
    }

    @Test
    void eachOptionOfAWarmUpIsReadOutsideItsRecord() {
        JavaClass options = classes.get(WarmOptions.class);
        for (RecordComponent component : WarmOptions.class.getRecordComponents()) {
            assertFalse(
                    options.getMethod(component.getName()).getAccessesToSelf().stream()
                            .allMatch(access -> access.getOriginOwner().equals(options)),
                    component.getName());
        }
    }

    private boolean isReadByAnEngine(RecordComponent component) {
        // The transaction mode acts before a message leaves the application.
        String reader =
                component.getName().equals("transactions")
                        ? "io.mpreg.api.cdi.client"
                        : "io.mpreg.engine";
        return classes
                .get(component.getDeclaringRecord())
                .getMethod(component.getName())
                .getAccessesToSelf()
                .stream()
                .map(access -> access.getOriginOwner().getPackageName())
                .anyMatch(
                        origin ->
                                origin.startsWith(reader)
                                        && !origin.startsWith("io.mpreg.engine.session"));
    }

    @Test
    void eachMemberOfAnAnnotationIsRead() {
        List<JavaMethod> members =
                classes.stream()
                        .filter(JavaClass::isAnnotation)
                        .filter(type -> type.getPackageName().startsWith("io.mpreg.api"))
                        .flatMap(type -> type.getMethods().stream())
                        .toList();
        assertFalse(members.isEmpty());
        assertEquals(
                List.of(),
                members.stream()
                        .filter(member -> member.getAccessesToSelf().isEmpty())
                        .map(JavaMethod::getFullName)
                        .toList());
    }
}
