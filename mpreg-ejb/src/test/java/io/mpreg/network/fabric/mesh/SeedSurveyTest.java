package io.mpreg.network.fabric.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.engine.cluster.spi.Discovery;
import io.mpreg.engine.cluster.spi.Greetings;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.time.Platform;
import io.mpreg.engine.time.VirtualTime;
import io.mpreg.network.fabric.proof.MemberCredentials;
import io.mpreg.network.fabric.seed.Seed;
import io.mpreg.network.fabric.seed.SeedSource;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The conditions under which a node has found enough others to found a registry. */
class SeedSurveyTest {

    private static final Duration FAILURE_TIMEOUT = Duration.ofSeconds(5);

    private final VirtualTime time = new VirtualTime();
    private final PeerIdentity self = identity(1);
    private final AddressBook book = new AddressBook(time, self, Duration.ZERO);
    private final Set<Member> view = new HashSet<>(Set.of(self.member()));
    private final SeedSource fixed = SeedSource.of(List.of());
    private final SeedSource table = SeedSource.of(List.of());
    private SeedSurvey survey;

    private PeerIdentity identity(int node) {
        return new PeerIdentity("c", new Member("n" + node, node), seed(node).url(), time.nanos());
    }

    private static Seed seed(int node) {
        return Seed.of(Seed.parse("127.0.0.1:" + node));
    }

    private void begin(SeedSource... sources) {
        survey =
                new SeedSurvey(
                        new MeshContext(
                                self,
                                new MemberCredentials(List.of(), Optional.empty()),
                                FAILURE_TIMEOUT,
                                false,
                                null,
                                new Platform(time, time, Runnable::run, Thread::new),
                                Runnable::run,
                                new MeshCounters(),
                                new AtomicReference<>(Greetings.NONE),
                                new PeerReleases()),
                        book,
                        List.of(sources));
    }

    private void list(SeedSource source, int... nodes) {
        List<Seed> seeds = IntStream.of(nodes).mapToObj(SeedSurveyTest::seed).toList();
        seeds.forEach(book::add);
        survey.listed(source, seeds);
    }

    private void join(int node) {
        book.answered(seed(node), identity(node).member());
        view.add(identity(node).member());
    }

    private Discovery found() {
        return survey.of(Set.copyOf(view), true);
    }

    @Test
    void aNodeWithoutSeedsNeedsNobody() {
        begin(fixed);
        list(fixed);
        assertThat(found()).isEqualTo(Discovery.NOBODY);
    }

    @Test
    void fixedSeedsNeedAMajorityInTheViewHoweverLongThatTakes() {
        begin(fixed);
        list(fixed, 1, 2, 3, 4);
        join(2);
        book.answered(seed(3), identity(3).member());
        time.advance(Duration.ofHours(1));
        assertThat(found())
                .isEqualTo(
                        new Discovery(
                                true,
                                false,
                                4,
                                List.of(seed(3).toString(), seed(4).toString()),
                                false,
                                false));
        join(3);
        assertThat(found().sufficient()).isTrue();
    }

    @Test
    void twoAddressesOfOneNodeCountOnce() {
        begin(fixed);
        list(fixed, 1, 2, 3);
        book.answered(seed(2), self.member());
        assertThat(found()).matches(found -> !found.sufficient() && found.expected() == 2);
    }

    @Test
    void aListingThatCannotBeReadIsNeverEnough() {
        begin(fixed, table);
        list(fixed);
        time.advance(Duration.ofHours(1));
        assertThat(found().sufficient()).isFalse();
        assertThat(found().missing()).containsExactly(table.toString());
    }

    @Test
    void aMajorityOfAListingIsEnoughAtOnce() {
        begin(fixed, table);
        list(fixed);
        list(table, 2, 3);
        assertThat(found()).matches(found -> !found.sufficient() && found.expected() == 3);
        join(2);
        assertThat(found().sufficient()).isTrue();
    }

    @Test
    void noSilenceMakesAMinorityOfTheListedNodesSufficient() {
        begin(fixed, table);
        list(fixed);
        list(table, 1, 2, 3);
        time.advance(Duration.ofDays(1));

        assertThat(found().sufficient()).isFalse();
    }

    @Test
    void anIdIsTakenWhileRefusalsOutlastTheFailureTimeout() {
        begin(fixed);
        list(fixed);
        survey.refused(PeerRefusedException.duplicate(self, identity(2)));
        assertThat(found().sufficient()).isTrue();
        for (int second = 0; second <= FAILURE_TIMEOUT.toSeconds() + 1; second++) {
            survey.refused(PeerRefusedException.duplicate(identity(2), self));
            assertThat(found().sufficient()).isFalse();
            assertThat(found().idTaken()).isEqualTo(second > FAILURE_TIMEOUT.toSeconds());
            time.advance(Duration.ofSeconds(1));
        }
        time.advance(Duration.ofSeconds(4));
        assertThat(found()).isEqualTo(Discovery.NOBODY);
    }

    @Test
    void aNodeOfAnOlderReleaseIsMissingUntilTheViewGrows() {
        begin(fixed);
        list(fixed);
        survey.refused(PeerRefusedException.olderRelease());
        time.advance(Duration.ofHours(1));
        assertThat(found().olderRelease()).isTrue();
        assertThat(found().missing()).containsExactly("a node of the previous release");
        view.add(identity(2).member());
        assertThat(found().missing()).isEmpty();
    }
}
