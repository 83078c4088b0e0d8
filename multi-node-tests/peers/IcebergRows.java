import java.util.Map;
import org.apache.hadoop.conf.Configuration;
import org.apache.iceberg.CatalogUtil;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.data.IcebergGenerics;
import org.apache.iceberg.data.Record;

/** Prints the change log of docs/iceberg.md, a line for each row. Usage: IcebergRows JDBC_URL WAREHOUSE */
public final class IcebergRows {
    public static void main(String[] arguments) throws Exception {
        Map<String, String> settings = Map.of(
                "type",
                "jdbc",
                "uri",
                arguments[0],
                "warehouse",
                arguments[1],
                "jdbc.user",
                "shop",
                "jdbc.password",
                "shop");
        var table = CatalogUtil.buildIcebergCatalog("iceberg", settings, new Configuration())
                .loadTable(TableIdentifier.parse("shop.orders"));
        try (var rows = IcebergGenerics.read(table).build()) {
            for (Record row : rows) {
                System.out.println("row " + row.getField("__lsn") + " " + row.getField("__op") + " "
                        + row.getField("id") + "|" + row.getField("item"));
            }
        }
        System.exit(0);
    }
}
