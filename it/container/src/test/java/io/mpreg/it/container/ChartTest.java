package io.mpreg.it.container;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretKeySelector;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetSpec;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.openshift.api.model.monitoring.v1.Endpoint;
import io.fabric8.openshift.api.model.monitoring.v1.ServiceMonitor;
import io.fabric8.openshift.api.model.monitoring.v1.ServiceMonitorSpec;
import java.io.ByteArrayInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The chart as Helm renders it. The script {@code check} starts servers with the result. */
@Tag("release")
class ChartTest {

    private static final String CHART = Outcome.SHIPPED.resolve("helm/mpreg").toString();

    @TempDir static Path folder;

    private static String text;
    private static Manifests usual;

    @BeforeAll
    static void renderTheDefaultsWithAMonitor() throws Exception {
        Outcome.need("helm");
        text = rendered("mpreg", "serviceMonitor: {enabled: true}");
        usual = Manifests.read(text);
    }

    @Test
    void theLinterAcceptsTheChart() throws Exception {
        Outcome lint = helm("", "lint", "--strict", CHART);
        assertThat(lint.exit()).as(lint.toString()).isZero();
    }

    @Test
    void theSchemasRefuseAnUnknownFieldAndAWrongType() {
        assertThatThrownBy(() -> Manifests.read(text.replace("periodSeconds", "period")))
                .hasMessageContaining("Unrecognized field \"period\"");
        assertThatThrownBy(() -> Manifests.read(text.replace("value: \"true\"", "value: true")))
                .hasMessageContaining("Cannot coerce");
    }

    @Test
    void chartAndImageHaveTheVersionOfTheRelease() {
        String version = System.getProperty("release.version");
        assertThat(text).contains("helm.sh/chart: mpreg-" + version);
        assertThat(container(usual).getImage()).isEqualTo("example/mpreg:" + version);
    }

    @Test
    void threePodsStartAtOnceAndFindEachOtherBeforeTheyAreReady() {
        StatefulSetSpec set = set(usual);
        Service nodes = usual.get(Service.class, set.getServiceName());
        assertThat(set.getReplicas()).isEqualTo(3);
        assertThat(set.getPodManagementPolicy()).isEqualTo("Parallel");
        assertThat(nodes.getSpec().getClusterIP()).isEqualTo("None");
        assertThat(nodes.getSpec().getPublishNotReadyAddresses()).isTrue();
        assertThat(usual.get(Service.class, "mpreg").getSpec().getPublishNotReadyAddresses())
                .isNull();
        String url = variables(usual).get("MPREG_CLUSTER_URL");
        assertThat(url).startsWith("wss://$(MPREG_NODE_ID).mpreg-nodes.shop.svc:9443/");
        String seeds =
                usual.get(ConfigMap.class, "mpreg-seeds").getData().get("MPREG_CLUSTER_SEEDS");
        assertThat(seeds.split(",", -1))
                .hasSize(3)
                .contains(url.replace("$(MPREG_NODE_ID)", "mpreg-2"));
    }

    @Test
    void aPairWithAWitnessGrowsToThreeWithoutRestartingItsPods() throws Exception {
        String values = "{config: {mpreg.cluster.witness: jdbc/shop}, replicas: ";
        Manifests pair = Manifests.read(rendered("mpreg", values + "2}"));
        assertThat(variables(pair)).containsEntry("MPREG_CLUSTER_WITNESS", "jdbc/shop");
        assertThat(set(Manifests.read(rendered("mpreg", values + "3}"))).getTemplate())
                .isEqualTo(set(pair).getTemplate());
    }

    @Test
    void theDefaultsAreSecuredByGeneratedSecrets() throws Exception {
        assertThat(variables(usual))
                .containsEntry("MPREG_TRANSPORT_SECURED", "true")
                .containsEntry("MPREG_TLS", "true")
                .containsEntry("MPREG_CLUSTER_SECRET_FILE", "/etc/mpreg/cluster/secret");
        assertThat(mountedSecrets(usual))
                .containsExactlyInAnyOrder("mpreg-cluster", "mpreg-users", "mpreg-tls");
        Map<String, String> passwords = usual.get(Secret.class, "mpreg-users").getData();
        assertThat(passwords).containsOnlyKeys("admin", "client", "monitor");
        assertThat(passwords.values()).doesNotHaveDuplicates();
        X509Certificate node = certificate("tls.crt");
        node.verify(certificate("ca.crt").getPublicKey());
        assertThat(node.getSubjectAlternativeNames())
                .contains(List.of(2, "*.mpreg-nodes.shop.svc"), List.of(2, "mpreg.shop.svc"));
    }

    @Test
    void podsAreRestricted() {
        assertThat(pod(usual).getSecurityContext().getRunAsNonRoot()).isTrue();
        assertThat(pod(usual).getSecurityContext().getSeccompProfile().getType())
                .isEqualTo("RuntimeDefault");
        assertThat(container(usual).getSecurityContext().getAllowPrivilegeEscalation()).isFalse();
        assertThat(container(usual).getSecurityContext().getCapabilities().getDrop())
                .containsExactly("ALL");
    }

    @Test
    void podsStopOneAtATimeWithTimeForTheHandOver() {
        var budget = usual.get(PodDisruptionBudget.class, "mpreg").getSpec();
        assertThat(budget.getMaxUnavailable().getIntVal()).isEqualTo(1);
        assertThat(budget.getSelector()).isEqualTo(set(usual).getSelector());
        List<String> hook = container(usual).getLifecycle().getPreStop().getExec().getCommand();
        assertThat(pod(usual).getTerminationGracePeriodSeconds())
                .isGreaterThan(Long.parseLong(hook.get(1)) + 60);
    }

    @Test
    void onlyTheReadinessProbeDependsOnOtherPods() {
        Container node = container(usual);
        assertThat(node.getStartupProbe().getExec().getCommand()).endsWith("started");
        assertThat(node.getLivenessProbe().getExec().getCommand()).endsWith("live");
        assertThat(node.getReadinessProbe().getExec().getCommand()).endsWith("ready");
    }

    @Test
    void prometheusScrapesEachPodOnceWithALoginAndTheAuthority() {
        ServiceMonitorSpec monitor = usual.get(ServiceMonitor.class, "mpreg").getSpec();
        var wanted = monitor.getSelector().getMatchLabels().entrySet();
        assertThat(usual.all(Service.class))
                .filteredOn(one -> one.getMetadata().getLabels().entrySet().containsAll(wanted))
                .containsExactly(usual.get(Service.class, "mpreg-nodes"));
        Endpoint endpoint = monitor.getEndpoints().get(0);
        assertThat(value(endpoint.getBasicAuth().getUsername())).isEqualTo("monitor");
        assertThat(value(endpoint.getBasicAuth().getPassword())).hasSize(32);
        assertThat(value(endpoint.getTlsConfig().getCa().getSecret())).contains("CERTIFICATE");
        assertThat(endpoint.getTlsConfig().getServerName()).isEqualTo("mpreg.shop.svc");
    }

    @Test
    void valuesReachThePodUnchanged() throws Exception {
        Manifests own =
                Manifests.read(
                        rendered(
                                "mpreg",
                                """
                                config:
                                  mpreg.queue.max-depth: 1000000
                                  mpreg.queue.replicas: 1
                                  mpreg.queue.park: true
                                  mpreg.security.rule.pay: "deny all on pay.# to $(x)"
                                definitions: "\\uFEFF{\\r\\n}"
                                auth: {existingSecret: u, users: {client: null, "007": [hr, mpreg-client]}}
                                tls: {existingSecret: t}
                                clusterSecret: {existingSecret: c, keys: [old, new]}
                                image: {pullSecrets: [pull]}
                                service: {type: LoadBalancer, port: 443, annotations: {a: b}}
                                persistence: {storageClass: fast}
                                antiAffinity: required
                                nodeSelector: {disk: ssd}
                                tolerations: [{key: a, operator: Exists}]
                                priorityClassName: high
                                serviceAccountName: own
                                podLabels: {team: shop}
                                podAnnotations: {a: b}
                                podSecurityContext: {fsGroup: null}
                                extraEnv: [{name: TZ, value: UTC}]
                                extraVolumes: [{name: x, emptyDir: {}}]
                                extraVolumeMounts: [{name: x, mountPath: /x}]
                                """));
        assertThat(variables(own))
                .containsEntry("MPREG_QUEUE_MAX_DEPTH", "1000000")
                .containsEntry("MPREG_QUEUE_REPLICAS", "1")
                .containsEntry("MPREG_QUEUE_PARK", "true")
                .containsEntry("MPREG_SECURITY_RULE_PAY", "deny all on pay.# to $$(x)")
                .containsEntry(
                        "MPREG_USERS", "007=hr,mpreg-client admin=mpreg-admin monitor=mpreg-viewer")
                .containsEntry(
                        "MPREG_CLUSTER_SECRET_FILE",
                        "/etc/mpreg/cluster/old,/etc/mpreg/cluster/new")
                .containsKeys("MPREG_NODE_DEFINITIONS", "TZ");
        assertThat(own.get(ConfigMap.class, "mpreg-definitions").getBinaryData().values())
                .map(ChartTest::decoded)
                .containsExactly("\uFEFF{\r\n}");
        assertThat(own.all(Secret.class)).isEmpty();
        assertThat(mountedSecrets(own)).containsExactlyInAnyOrder("u", "t", "c");
        assertThat(pod(own).getSecurityContext().getFsGroup()).isNull();
        assertThat(
                        pod(own).getAffinity()
                                .getPodAntiAffinity()
                                .getRequiredDuringSchedulingIgnoredDuringExecution())
                .hasSize(1);
    }

    @Test
    void anOpenNodeWithALongNameHasValidNamesAndNoReplicas() throws Exception {
        Manifests open =
                Manifests.read(
                        rendered(
                                "a.b" + "c".repeat(50),
                                "{replicas: 1, auth: {enabled: false}, tls: {enabled: false},"
                                        + " serviceMonitor: {enabled: true}}"));
        assertThat(variables(open))
                .containsEntry("MPREG_TRANSPORT_SECURED", "false")
                .containsEntry("MPREG_LISTEN_PORT", "9080")
                .doesNotContainKeys("MPREG_USERS", "MPREG_QUEUE_REPLICAS");
        assertThat(variables(open).get("MPREG_CLUSTER_URL")).startsWith("ws://");
        assertThat(open.objects())
                .map(object -> object.getMetadata().getName())
                .allMatch(name -> name.matches("[a-z][a-z0-9-]{0,62}"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    replica: 3                                  | replica
                    tls: {existingSecrets: t}                   | existingSecrets
                    resources: {limits: {memroy: 1Gi}}          | memroy
                    config: {mpreg.transport.secured: false}    | auth.enabled
                    auth: {users: {ann: [mpreg-veiwer]}}        | mpreg-veiwer
                    auth: {monitorUser: prometheus}             | auth.monitorUser
                    auth: {external: true}                      | auth.existingSecret
                    tls: {existingSecret: t, extraNames: [a]}   | tls.extraNames
                    """)
    void aWrongValueIsRefusedByName(String values, String name) throws Exception {
        Outcome refused = helm(values, "template", "mpreg", CHART);
        assertThat(refused.exit()).isNotZero();
        assertThat(refused.err()).contains(name);
    }

    private static String rendered(String release, String values) throws Exception {
        Outcome result = helm(values, "template", release, CHART);
        assertThat(result.exit()).as(result.err()).isZero();
        return result.out();
    }

    private static Outcome helm(String values, String... arguments) throws Exception {
        Path file = Files.writeString(folder.resolve("values.yaml"), values);
        List<String> command = new ArrayList<>(List.of("helm", "--namespace=shop"));
        command.addAll(List.of(arguments));
        command.addAll(List.of("--values=" + file, "--set=image.repository=example/mpreg"));
        ProcessBuilder helm = new ProcessBuilder(command);
        // The test must not reach the developer's cluster.
        helm.environment().put("KUBECONFIG", folder.resolve("none").toString());
        return Outcome.of(helm, folder);
    }

    private static StatefulSetSpec set(Manifests manifests) {
        return manifests.all(StatefulSet.class).get(0).getSpec();
    }

    private static PodSpec pod(Manifests manifests) {
        return set(manifests).getTemplate().getSpec();
    }

    private static Container container(Manifests manifests) {
        return pod(manifests).getContainers().get(0);
    }

    private static Map<String, String> variables(Manifests manifests) {
        return container(manifests).getEnv().stream()
                .filter(variable -> variable.getValue() != null)
                .collect(toMap(EnvVar::getName, EnvVar::getValue));
    }

    private static List<String> mountedSecrets(Manifests manifests) {
        return pod(manifests).getVolumes().stream()
                .map(Volume::getSecret)
                .filter(Objects::nonNull)
                .map(secret -> secret.getSecretName())
                .toList();
    }

    private static String value(SecretKeySelector key) {
        return decoded(usual.get(Secret.class, key.getName()).getData().get(key.getKey()));
    }

    private static X509Certificate certificate(String key) throws Exception {
        byte[] pem = value(new SecretKeySelector(key, "mpreg-tls", false)).getBytes(UTF_8);
        return (X509Certificate)
                CertificateFactory.getInstance("X.509")
                        .generateCertificate(new ByteArrayInputStream(pem));
    }

    private static String decoded(String base64) {
        return new String(Base64.getDecoder().decode(base64), UTF_8);
    }
}
