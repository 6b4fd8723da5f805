package example;

import io.mpreg.api.workflow.WorkflowState;
import java.time.LocalDate;
import java.util.List;

/** The reader's own types, which the examples of the how-to guides use without declaring them. */
public interface Domain {
    record Order(String id, String customer, String region, int amount, List<Line> lines) {}

    record Line(double price) {}

    record Invoice(Order order) {}

    record Payment(String id) {}

    record Price(long cents) {}

    interface AuditLog {
        void add(Order order);
    }

    interface Catalog {
        Price calculate(String article);
    }

    interface Gateway {
        boolean isUp();
    }

    interface Invoices {
        String write(String order);
    }

    interface Office {
        void report(WorkflowState state, List<String> stepsDone);
    }

    interface Parcel {
        void scanned();
    }

    interface Printer {
        void print(Order order);
    }

    interface Reports {
        void write(LocalDate day);
    }

    interface Screen {
        void show(Order order);
    }
}
