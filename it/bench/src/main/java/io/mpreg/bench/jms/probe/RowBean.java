package io.mpreg.bench.jms.probe;

import jakarta.annotation.Resource;
import jakarta.ejb.EJBException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import javax.sql.DataSource;

/** A message-driven bean that inserts a row for each message. */
public class RowBean extends CountingBean {

    @Resource DataSource database;

    @Override
    protected void handle(long number) {
        try (Connection connection = database.getConnection();
                PreparedStatement insert =
                        connection.prepareStatement("INSERT INTO handled VALUES (?)")) {
            insert.setLong(1, number);
            insert.executeUpdate();
        } catch (SQLException e) {
            throw new EJBException(e);
        }
    }
}
