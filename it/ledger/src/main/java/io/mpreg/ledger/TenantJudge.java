package io.mpreg.ledger;

import io.mpreg.ledger.app.Tenant;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

/** The rules for tenants, as queries on the marks that the bookings leave in their schemas. */
record TenantJudge(Tables tables) {

    /** Returns the tables of the marks. */
    static List<String> tableNames(boolean schemas) {
        return List.of(Tenant.values()).stream().map(one -> table(one, schemas)).toList();
    }

    private static String table(Tenant tenant, boolean schemas) {
        return tenant.place() + (schemas ? ".marks" : "");
    }

    /** Returns the statements that create the tables, and a view of all. */
    static List<String> schema(boolean schemas) {
        List<String> all = new ArrayList<>();
        StringJoiner view = new StringJoiner(" UNION ALL ", "CREATE VIEW tenant_marks AS ", "");
        for (Tenant tenant : Tenant.values()) {
            if (schemas) {
                all.add("CREATE SCHEMA " + tenant.place());
            }
            all.add(
                    "CREATE TABLE %s (kind VARCHAR(20), id BIGINT, tenant VARCHAR(20), cached VARCHAR(20))"
                            .formatted(table(tenant, schemas)));
            view.add(
                    "SELECT kind, id, tenant, cached, '%s' AS place FROM %s"
                            .formatted(tenant, table(tenant, schemas)));
        }
        all.add(view.toString());
        return all;
    }

    List<Violation> verdict() throws SQLException {
        List<Violation> found = new ArrayList<>();
        found.addAll(
                tables.violations(
                        "wrong tenant", "SELECT kind, id FROM tenant_marks WHERE tenant <> place"));
        found.addAll(
                tables.violations(
                        "another's result",
                        "SELECT kind, id FROM tenant_marks WHERE cached <> place"));
        found.addAll(
                tables.violations(
                        "no tenant",
                        "SELECT kind, id FROM bookings EXCEPT SELECT kind, id FROM tenant_marks"));
        return found;
    }
}
