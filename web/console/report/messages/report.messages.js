// @ts-check

import { catalogue } from "../../localization/catalogue.js";
import { en } from "./report.en.js";
import { ko } from "./report.ko.js";

export const messages = catalogue(en, ko);
