package example;

import static java.time.Duration.ofDays;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.MpregClient;
import io.mpreg.api.MpregRefusalException;
import io.mpreg.api.rpc.MpregProvider;
import io.mpreg.api.rpc.MpregService;
import io.mpreg.api.rpc.MpregTouches;
import io.mpreg.api.workflow.Flow;
import io.mpreg.api.workflow.Signal;
import io.mpreg.api.workflow.Stage;
import io.mpreg.api.workflow.Step;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.test.MpregTest;
import io.mpreg.test.TestNode;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import java.io.IOException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** The three processes of the manual's page on loops, with a database. */
@MpregTest(
        beans = {
            ProcessGuideTest.DunningDesk.class,
            ProcessGuideTest.Shop.class,
            ProcessGuideTest.Books.class
        },
        config = {"mpreg.client.compatibility=0.5", "mpreg.client.outbox=jdbc/shop"})
public class ProcessGuideTest {
    static final Signal<String> PACKED = Signal.of("packed", String.class);

    public record Payment(String id) {}

    public record Line(String order, String item) {}

    public record Hold(String order, String item, int cents) {}

    @Entity(name = "Note")
    static class Note {
        @Id @GeneratedValue long id;
        String subject = "";
        String text = "";

        Note() {}

        Note(String subject, String text) {
            this.subject = subject;
            this.text = text;
        }
    }

    @MpregService("dunning")
    public interface Dunning {
        Stage chase(String invoice, int level, Payment payment);
    }

    @ApplicationScoped
    @MpregProvider
    public static class DunningDesk implements Dunning {
        static final Signal<Payment> PAID = Signal.of("paid", Payment.class);

        @Inject MpregClient mpreg;
        @Inject @MpregService Dunning dunning;
        @PersistenceContext EntityManager database;

        public void begin(String invoice) {
            Flow flow = mpreg.workflows().define("dunning", "dunning-" + invoice);
            flow.then(dunning::chase, invoice, 1, flow.await(PAID, ofDays(14), null));
            flow.start();
        }

        @Override
        @MpregTouches(MpregTouches.Scope.DATABASE)
        public Stage chase(String invoice, int level, Payment payment) {
            if (payment != null || level > 3) {
                database.persist(new Note(invoice, payment != null ? "paid" : "to court"));
                return Stage.END;
            }
            database.persist(new Note(invoice, "reminder " + level));
            Flow next = mpreg.workflows().next();
            return next.then(dunning::chase, invoice, level + 1, next.await(PAID, ofDays(7), null));
        }
    }

    @MpregService("stock")
    public interface Stock {
        Hold reserve(Line line);

        void release(Hold hold);
    }

    @MpregService("bank")
    public interface Bank {
        String charge(String account, int cents);

        void refund(String account);
    }

    @MpregService("orders")
    public interface Orders {
        Stage pick(String order);

        Stage bill(String order, List<Hold> holds);

        Stage deliver(String order);

        void confirm(String order);
    }

    @MpregService("plans")
    public interface Plans {
        Stage renew(String account, LocalDate due);

        void extend(String account, LocalDate due);
    }

    @ApplicationScoped
    @MpregProvider
    static class Books implements Stock, Bank {
        @PersistenceContext EntityManager database;

        @Override
        public Hold reserve(Line line) {
            database.persist(new Note(line.order(), "reserved " + line.item()));
            return new Hold(line.order(), line.item(), 100);
        }

        @Override
        public void release(Hold hold) {
            database.persist(new Note(hold.order(), "released " + hold.item()));
        }

        @Override
        public String charge(String account, int cents) {
            if (account.equals("poor")) {
                throw new MpregRefusalException("Declined", "no credit");
            }
            database.persist(new Note(account, "charged " + cents));
            return account;
        }

        @Override
        public void refund(String account) {
            database.persist(new Note(account, "refunded"));
        }

        @Transactional
        List<String> notes(String subject) {
            return database.createQuery(
                            "select n.text from Note n where n.subject = ?1 order by n.id",
                            String.class)
                    .setParameter(1, subject)
                    .getResultList();
        }
    }

    @ApplicationScoped
    @MpregProvider
    static class Shop implements Orders, Plans {
        @Inject MpregClient mpreg;
        @Inject @MpregService Stock stock;
        @Inject @MpregService Bank bank;
        @Inject @MpregService Orders orders;
        @Inject @MpregService Plans plans;
        @PersistenceContext EntityManager database;

        private static List<Line> linesOf(String order) {
            return List.of(new Line(order, "pen"), new Line(order, "ink"));
        }

        private static int priceOf(String account) {
            return 100 * account.length();
        }

        @Override
        public Stage pick(String order) {
            Flow next = mpreg.workflows().next();
            List<Step<Hold>> holds = new ArrayList<>();
            for (Line line : linesOf(order)) {
                holds.add(next.call(stock::reserve, line).undo(stock::release).after());
            }
            return next.then(orders::bill, order, next.all(holds));
        }

        @Override
        public Stage bill(String order, List<Hold> holds) {
            Flow next = mpreg.workflows().next();
            int cents = holds.stream().mapToInt(Hold::cents).sum();
            if (cents > 0) {
                next.call(bank::charge, order, cents).undo(bank::refund);
            }
            next.run(orders::confirm, order);
            return next.last();
        }

        @Override
        public Stage deliver(String order) {
            Flow next = mpreg.workflows().next();
            for (Line line : linesOf(order)) {
                Flow parcel = mpreg.workflows().define("parcel", order + "-" + line.item());
                parcel.call(stock::reserve, line).undo(stock::release);
                parcel.await(PACKED, ofDays(2));
                next.child(parcel).after();
            }
            return next.then(orders::bill, order, List.of());
        }

        @Override
        public Stage renew(String account, LocalDate due) {
            Flow next = mpreg.workflows().next();
            next.call(bank::charge, account, priceOf(account)).undo(bank::refund);
            next.run(plans::extend, account, due);
            next.sleepUntil(due.plusMonths(1).atStartOfDay(ZoneOffset.UTC).toInstant());
            return next.repeat(plans::renew, account, due.plusMonths(1));
        }

        @Override
        public void confirm(String order) {
            database.persist(new Note(order, "confirmed"));
        }

        @Override
        public void extend(String account, LocalDate due) {
            database.persist(new Note(account, "extended"));
        }
    }

    @Inject MpregClient mpreg;
    @Inject DunningDesk desk;
    @Inject Books books;
    @Inject @MpregService Orders orders;
    @Inject @MpregService Plans plans;

    private void start(String id, Consumer<Flow> steps, TestNode node) {
        Flow flow = mpreg.workflows().define("process", id);
        steps.accept(flow);
        flow.start();
        node.advance(Duration.ofSeconds(5));
    }

    private WorkflowState state(String id) {
        return mpreg.rpc().status(id).orElseThrow().state();
    }

    @Test
    void dunningEndsWithAPaymentOrAfterThreeReminders(TestNode node) {
        desk.begin("17");
        desk.begin("18");
        node.advance(ofDays(22));
        mpreg.workflows().signal("dunning-17", DunningDesk.PAID, new Payment("p1"), "p1");
        node.advance(ofDays(14));

        assertThat(books.notes("17")).containsExactly("reminder 1", "reminder 2", "paid");
        assertThat(books.notes("18"))
                .containsExactly("reminder 1", "reminder 2", "reminder 3", "to court");
    }

    @Test
    void eachLineIsReservedAndReleasedIfTheBankRefuses(TestNode node) {
        start("rich", flow -> flow.then(orders::pick, "rich"), node);
        start("poor", flow -> flow.then(orders::pick, "poor"), node);

        assertThat(books.notes("rich"))
                .containsExactlyInAnyOrder(
                        "reserved pen", "reserved ink", "charged 200", "confirmed");
        assertThat(books.notes("poor"))
                .containsExactlyInAnyOrder(
                        "reserved pen", "reserved ink", "released pen", "released ink");
        assertThat(state("poor")).isEqualTo(WorkflowState.COMPENSATED);
    }

    @Test
    void aParcelThatIsNotPackedUndoesTheOthers(TestNode node) {
        start("a", flow -> flow.then(orders::deliver, "a"), node);
        start("b", flow -> flow.then(orders::deliver, "b"), node);
        List.of("a-pen", "a-ink", "b-pen")
                .forEach(parcel -> mpreg.workflows().signal(parcel, PACKED, "box"));
        node.advance(Duration.ofSeconds(5));
        assertThat(List.of(state("a"), state("a-pen"))).containsOnly(WorkflowState.SUCCEEDED);

        node.advance(ofDays(2));

        assertThat(books.notes("b"))
                .containsExactlyInAnyOrder(
                        "reserved pen", "reserved ink", "released pen", "released ink");
        assertThat(state("b")).isEqualTo(WorkflowState.COMPENSATED);
    }

    @Test
    void aCancelledSubscriptionRefundsNoMonth(TestNode node) {
        start(
                "ada",
                flow ->
                        flow.then(
                                plans::renew,
                                "ada",
                                LocalDate.ofInstant(node.now(), ZoneOffset.UTC)),
                node);
        node.advance(ofDays(35));

        mpreg.rpc().cancel("ada");
        node.advance(Duration.ofSeconds(5));

        assertThat(books.notes("ada"))
                .containsExactly("charged 300", "extended", "charged 300", "extended");
        assertThat(state("ada")).isEqualTo(WorkflowState.CANCELLED);
    }

    @Test
    void eachLineOfThePagesCodeIsHere() throws IOException {
        GuideCode.assertIsIn("processes.md", ProcessGuideTest.class);
    }
}
