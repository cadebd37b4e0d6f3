package dev.attune.console;

import dev.attune.http.FolderPages;
import dev.attune.http.Pages;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.model.os.InstalledManual;

/** The web console below {@code /console/}, and the manual to which it links; nodes find it as a service. */
public final class Console implements Routes {
    @Override
    public void mount(RouteTable table) {
        new Pages("console", Console.class::getResourceAsStream).mount(table);
        new FolderPages("manual", InstalledManual::findFolder).mount(table);
    }
}
