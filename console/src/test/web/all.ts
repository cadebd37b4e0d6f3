import "./components";
import "./content";
import "./flags";
import "./lines";
import "./members";
import "./merge";
import "./schema";
import "./versions";
