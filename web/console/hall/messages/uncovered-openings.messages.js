// @ts-check

import { catalogue } from "../../localization/catalogue.js";
import { en } from "./uncovered-openings.en.js";
import { ko } from "./uncovered-openings.ko.js";

export const messages = catalogue(en, ko);
