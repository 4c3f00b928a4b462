// @ts-check

import { catalogue } from "../../localization/catalogue.js";
import { en } from "./dashboard.en.js";
import { ko } from "./dashboard.ko.js";

export const messages = catalogue(en, ko);
