package io.mpreg.it.contract.security;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.Attachment;
import io.mpreg.api.ErrorCode;
import io.mpreg.api.Headers;
import io.mpreg.api.Message;
import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregException;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.topic.SubscriptionSpec;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.it.contract.Artefacts;
import io.mpreg.it.contract.Node;
import io.mpreg.it.contract.RunsOn;
import io.mpreg.it.contract.SharedNode;
import io.mpreg.it.probe.AnnotatedBean;
import io.mpreg.it.probe.AnnotatedServlet;
import io.mpreg.it.probe.CallServlet;
import io.mpreg.it.probe.security.GuardedBean;
import io.mpreg.it.probe.security.GuardedEjb;
import io.mpreg.it.probe.security.PublishingServlet;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jboss.arquillian.container.test.api.Deployer;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.arquillian.test.api.ArquillianResource;
import org.jboss.shrinkwrap.api.asset.ByteArrayAsset;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Security annotations and identities in beans, on each of the three ways to a node. */
@ExtendWith(ArquillianExtension.class)
@RunsOn(SharedNode.SECURED)
public class IdentityIT {
    /** Begins with a byte order mark, as some editors save a file. */
    private static final String ACTING =
            "\uFEFFmpreg.client.act-as=caller\nmpreg.client.identity=shop\nmpreg.client.roles=batch";

    @ArquillianResource @Nullable Deployer deployer;

    private final BlockingQueue<Message<String>> seen = new LinkedBlockingQueue<>(100);

    @Deployment(name = "SHARED", managed = false, testable = false)
    public static WebArchive shared() {
        return guarded(Artefacts.shared("SHARED.war"), ACTING);
    }

    @Deployment(name = "BRIDGED", managed = false, testable = false)
    public static WebArchive bridged() {
        return guarded(Artefacts.bundled("BRIDGED.war"), ACTING);
    }

    @Deployment(name = "REMOTE", managed = false, testable = false)
    public static WebArchive remote() {
        return guarded(
                Artefacts.bundled("REMOTE.war"),
                "mpreg.client.url=" + Node.webSocket().replace("//", "//ann:ann-secret@"));
    }

    private static WebArchive guarded(WebArchive war, String configuration) {
        return war.deleteClasses(AnnotatedBean.class, AnnotatedServlet.class, CallServlet.class)
                .addClasses(GuardedBean.class, GuardedEjb.class, PublishingServlet.class)
                .setWebXML(
                        new StringAsset(
                                "<web-app xmlns='https://jakarta.ee/xml/ns/jakartaee' version='6.0'><login-config><auth-method>BASIC</auth-method></login-config></web-app>"))
                .addAsResource(
                        new ByteArrayAsset(configuration.getBytes(StandardCharsets.UTF_8)),
                        "META-INF/microprofile-config.properties");
    }

    @Test
    void withTheSharedApi() throws Exception {
        check(Attachment.SHARED);
    }

    @Test
    void overTheBridge() throws Exception {
        check(Attachment.BRIDGED);
    }

    @Test
    void overAConnection() throws Exception {
        check(Attachment.REMOTE);
        assertThat(
                        Files.readString(Path.of(System.getProperty("mpreg.test.log")))
                                .contains("ann-secret"))
                .as("the log has the password")
                .isFalse();
    }

    private void check(Attachment way) throws Exception {
        try (RemoteMpregClient ann = Users.client(() -> Users.basic("ann"));
                RemoteMpregClient bob = Users.client(() -> Users.basic("bob"));
                RemoteMpregClient cleo = Users.client(() -> Users.basic("cleo"));
                RemoteMpregClient tom = Users.client(() -> Users.bearer("tom", 600, "clerk"))) {
            ann.topics().<String>subscribe(SubscriptionSpec.of("seen"), String.class, seen::add);
            List<String> kinds = List.of("cdi", "ejb");
            for (String kind : kinds) {
                ann.queues().create(QueueSpec.named(kind + ".work"));
                bob.queues()
                        .send(kind + ".work", QueueMessage.of("x").header(Headers.ROLES, "clerk"));
                cleo.queues().send(kind + ".work", QueueMessage.of("x"));
            }
            requireNonNull(deployer).deploy(way.name());
            try {
                String actor = way == Attachment.REMOTE ? "ann" : "cleo";
                assertSeen("cleo [clerk]", actor);
                assertSeen("cleo [clerk]", actor);
                for (String kind : kinds) {
                    assertThat(cleo.rpc().call(kind + ".who").as(String.class))
                            .isEqualTo("cleo [clerk]");
                    assertThat(tom.rpc().call(kind + ".who").as(String.class))
                            .isEqualTo("tom [clerk]");
                    assertThat(bob.rpc().call(kind + ".all").as(Boolean.class)).isTrue();
                    assertDenied(bob, kind + ".who");
                    assertDenied(ann, kind + ".who");
                    assertDenied(cleo, kind + ".never");
                    bob.topics()
                            .publish(
                                    Publication.on(kind + ".in")
                                            .payload("x")
                                            .header(Headers.ROLES, "clerk"));
                    cleo.topics().publish(kind + ".in", "x");
                    assertSeen("cleo [clerk]", actor);
                    assertThat(ann.queues().deadLetters(kind + ".work", 10))
                            .singleElement()
                            .asString()
                            .contains("user 'bob' may not invoke");
                }
                if (way != Attachment.REMOTE) {
                    assertServletActsAsItsUser(way);
                }
            } finally {
                deployer.undeploy(way.name());
                kinds.forEach(kind -> ann.queues().delete(kind + ".work"));
            }
        }
    }

    private void assertServletActsAsItsUser(Attachment way) throws Exception {
        Node.get("/" + way + "/publish");
        assertThat(assertSeen(way.name(), "shop").roles()).containsExactly("batch");
        Users.send(
                HttpClient.newHttpClient(),
                "GET",
                Node.http() + "/" + way + "/publish",
                "Authorization",
                Users.basic("cleo"));
        assertThat(assertSeen(way.name(), "cleo").roles()).containsExactly("clerk");
    }

    private Message<String> assertSeen(String body, String sender) throws InterruptedException {
        Message<String> message = requireNonNull(seen.poll(30, TimeUnit.SECONDS), body);
        assertThat(message.body()).isEqualTo(body);
        assertThat(message.principal()).contains(sender);
        return message;
    }

    private static void assertDenied(MpregClient caller, String function) {
        assertThatThrownBy(() -> caller.rpc().call(function))
                .isInstanceOfSatisfying(
                        MpregException.class,
                        e -> assertThat(e.code()).isEqualTo(ErrorCode.FORBIDDEN))
                .hasMessageContaining("may not invoke");
    }
}
